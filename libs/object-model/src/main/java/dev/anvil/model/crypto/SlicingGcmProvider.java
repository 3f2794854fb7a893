package dev.anvil.model.crypto;

import java.nio.ByteBuffer;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.security.spec.AlgorithmParameterSpec;
import java.util.List;
import java.util.Map;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.CipherSpi;
import javax.crypto.IllegalBlockSizeException;
import javax.crypto.NoSuchPaddingException;
import javax.crypto.ShortBufferException;
import org.jspecify.annotations.Nullable;

/**
 * The JDK's AES-GCM, restricted to the part of a buffer that its caller has given it.
 *
 * <p>After a wrong tag, the JDK's {@code GaloisCounterMode} clears a direct output buffer from index 0, and not from
 * its position. The JDK's TLS decrypts in place, and a pooled buffer of Netty is a view of memory that many connections
 * share. One corrupt record would therefore overwrite the data of other clients with zeros.
 *
 * <p>This provider precedes the JDK's, and passes every call on to it, with a slice that begins at the position. It
 * thereby covers all TLS connections of the process, whichever library opens them. It can be removed when {@code
 * SlicingGcmProviderTest} passes without it on every supported JDK.
 */
public final class SlicingGcmProvider extends Provider {
    private static final long serialVersionUID = 1;

    private static final String NAME = "AnvilSlicingGcm";
    private static final String GCM = "AES/GCM/NoPadding";
    private static final String JDK_PROVIDER = "SunJCE";

    private SlicingGcmProvider(Provider jdk) {
        super(NAME, "1", "AES-GCM of the JDK, which stays within the position and the limit of a buffer");
        putService(new Service(this, "Cipher", GCM, SlicingCipher.class.getName(), List.of(), Map.of()) {
            @Override
            public Object newInstance(@Nullable Object parameter) throws NoSuchAlgorithmException {
                try {
                    return new SlicingCipher(Cipher.getInstance(GCM, jdk));
                } catch (NoSuchPaddingException e) {
                    throw new NoSuchAlgorithmException(e);
                }
            }
        });
    }

    /** Must be called before the process opens or accepts a TLS connection. Further calls have no effect. */
    public static synchronized void install() {
        Provider jdk = Security.getProvider(JDK_PROVIDER);
        if (jdk == null || Security.getProvider(NAME) != null) {
            return;
        }
        // A provider that an application prefers to the JDK's keeps its precedence.
        Security.insertProviderAt(
                new SlicingGcmProvider(jdk), List.of(Security.getProviders()).indexOf(jdk) + 1);
        try {
            if (Cipher.getInstance(GCM).getProvider().getName().equals(JDK_PROVIDER)) {
                // Oracle's builds ignore unsigned providers. gRPC then uses Netty's default allocator, as all other
                // libraries do, whose buffers are slices.
                System.setProperty("io.grpc.netty.useCustomAllocator", "false");
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JVM does not support AES-GCM", e);
        }
    }

    private static final class SlicingCipher extends CipherSpi {
        private final Cipher jdk;

        SlicingCipher(Cipher jdk) {
            this.jdk = jdk;
        }

        /** All other methods only delegate. */
        @Override
        protected int engineDoFinal(ByteBuffer input, ByteBuffer output)
                throws ShortBufferException, IllegalBlockSizeException, BadPaddingException {
            int length = jdk.doFinal(input, output.slice());
            output.position(output.position() + length);
            return length;
        }

        @Override
        protected byte[] engineDoFinal(byte @Nullable [] input, int offset, int length)
                throws IllegalBlockSizeException, BadPaddingException {
            return input == null ? jdk.doFinal() : jdk.doFinal(input, offset, length);
        }

        @Override
        protected int engineDoFinal(byte @Nullable [] input, int offset, int length, byte[] output, int at)
                throws ShortBufferException, IllegalBlockSizeException, BadPaddingException {
            return input == null ? jdk.doFinal(output, at) : jdk.doFinal(input, offset, length, output, at);
        }

        @Override
        protected int engineUpdate(ByteBuffer input, ByteBuffer output) throws ShortBufferException {
            return jdk.update(input, output);
        }

        @Override
        protected byte[] engineUpdate(byte[] input, int offset, int length) {
            return jdk.update(input, offset, length);
        }

        @Override
        protected int engineUpdate(byte[] input, int offset, int length, byte[] output, int at)
                throws ShortBufferException {
            return jdk.update(input, offset, length, output, at);
        }

        @Override
        protected void engineUpdateAAD(byte[] data, int offset, int length) {
            jdk.updateAAD(data, offset, length);
        }

        @Override
        protected void engineUpdateAAD(ByteBuffer data) {
            jdk.updateAAD(data);
        }

        @Override
        protected void engineInit(int mode, Key key, SecureRandom random) throws InvalidKeyException {
            jdk.init(mode, key, random);
        }

        @Override
        protected void engineInit(int mode, Key key, AlgorithmParameterSpec parameters, SecureRandom random)
                throws InvalidKeyException, InvalidAlgorithmParameterException {
            jdk.init(mode, key, parameters, random);
        }

        @Override
        protected void engineInit(int mode, Key key, AlgorithmParameters parameters, SecureRandom random)
                throws InvalidKeyException, InvalidAlgorithmParameterException {
            jdk.init(mode, key, parameters, random);
        }

        @Override
        protected byte[] engineWrap(Key key) throws IllegalBlockSizeException, InvalidKeyException {
            return jdk.wrap(key);
        }

        @Override
        protected Key engineUnwrap(byte[] wrapped, String algorithm, int type)
                throws InvalidKeyException, NoSuchAlgorithmException {
            return jdk.unwrap(wrapped, algorithm, type);
        }

        @Override
        protected int engineGetKeySize(Key key) {
            return key.getEncoded().length * Byte.SIZE;
        }

        @Override
        protected int engineGetBlockSize() {
            return jdk.getBlockSize();
        }

        @Override
        protected int engineGetOutputSize(int inputLength) {
            return jdk.getOutputSize(inputLength);
        }

        @Override
        protected byte[] engineGetIV() {
            return jdk.getIV();
        }

        @Override
        protected AlgorithmParameters engineGetParameters() {
            return jdk.getParameters();
        }

        @Override
        protected void engineSetMode(String mode) throws NoSuchAlgorithmException {
            throw new NoSuchAlgorithmException("the mode of " + GCM + " cannot be changed");
        }

        @Override
        protected void engineSetPadding(String padding) throws NoSuchPaddingException {
            throw new NoSuchPaddingException("the padding of " + GCM + " cannot be changed");
        }
    }
}
