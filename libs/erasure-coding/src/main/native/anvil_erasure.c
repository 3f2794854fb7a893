/* The JNI functions of NativeKernel, which call ISA-L. The Java callers check all arguments. */
#include <jni.h>

constexpr int MAX_UNITS = 32;

/* The interface of libisal.so.2. It is declared here so that the build needs only the library, not its headers. */
void ec_init_tables(int sources, int targets, unsigned char *coefficients, unsigned char *tables);
void ec_encode_data(
        int length, int sources, int targets, unsigned char *tables, unsigned char **in, unsigned char **out);

JNIEXPORT void JNICALL Java_dev_anvil_erasure_NativeKernel_initTables(
        JNIEnv *env, jclass type, jint sources, jint targets, jbyteArray coefficients, jbyteArray tables) {
    jbyte *in = (*env)->GetByteArrayElements(env, coefficients, nullptr);
    if (in == nullptr) {
        return;
    }
    jbyte *out = (*env)->GetByteArrayElements(env, tables, nullptr);
    if (out != nullptr) {
        ec_init_tables(sources, targets, (unsigned char *) in, (unsigned char *) out);
        (*env)->ReleaseByteArrayElements(env, tables, out, 0);
    }
    (*env)->ReleaseByteArrayElements(env, coefficients, in, JNI_ABORT);
}

static void fail(JNIEnv *env, const char *message) {
    jclass type = (*env)->FindClass(env, "java/lang/IllegalStateException");
    if (type != nullptr) {
        (*env)->ThrowNew(env, type, message);
    }
}

JNIEXPORT void JNICALL Java_dev_anvil_erasure_NativeKernel_multiply(
        JNIEnv *env, jclass type, jint length, jint sources, jint targets, jbyteArray tables, jobjectArray memory,
        jintArray offsets) {
    jbyteArray unit[MAX_UNITS];
    jbyte *base[MAX_UNITS];
    unsigned char *start[MAX_UNITS];
    jint offset[MAX_UNITS];
    int count = sources + targets;
    int held = 0;
    jboolean copied = JNI_FALSE;
    if (count > MAX_UNITS || (*env)->EnsureLocalCapacity(env, count + 2) != 0) {
        fail(env, "too many units in one stripe");
        return;
    }
    (*env)->GetIntArrayRegion(env, offsets, 0, count, offset);
    for (int i = 0; i < count; i++) {
        unit[i] = (jbyteArray) (*env)->GetObjectArrayElement(env, memory, i);
        /* A negative offset marks a direct buffer, which needs no pinning. */
        if (offset[i] < 0 && (start[i] = (*env)->GetDirectBufferAddress(env, unit[i])) == nullptr) {
            fail(env, "this JVM does not reveal the address of a direct buffer; set the coder to JAVA");
            return;
        }
    }

    /* Until all arrays are released, no other JNI function may be called. */
    jbyte *table = (*env)->GetPrimitiveArrayCritical(env, tables, nullptr);
    for (; table != nullptr && held < count; held++) {
        if (offset[held] < 0) {
            continue;
        }
        jboolean copy = JNI_FALSE;
        base[held] = (*env)->GetPrimitiveArrayCritical(env, unit[held], &copy);
        if (base[held] == nullptr) {
            break;
        }
        copied |= copy;
        start[held] = (unsigned char *) base[held] + offset[held];
    }
    /* Units may share an array. If the JVM returned copies, writes would be lost, so this is an error. */
    bool ready = table != nullptr && held == count && !copied;
    if (ready) {
        ec_encode_data(length, sources, targets, (unsigned char *) table, start, start + sources);
    }
    for (int i = held - 1; i >= 0; i--) {
        if (offset[i] >= 0) {
            (*env)->ReleasePrimitiveArrayCritical(env, unit[i], base[i], i < sources ? JNI_ABORT : 0);
        }
    }
    if (table != nullptr) {
        (*env)->ReleasePrimitiveArrayCritical(env, tables, table, JNI_ABORT);
    }
    if (!ready) {
        fail(env, "this JVM does not pin arrays; set the coder to JAVA");
    }
}
