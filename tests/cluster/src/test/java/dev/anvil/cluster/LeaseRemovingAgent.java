package dev.anvil.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/** A Java agent that switches the rule LEASE off: a primary believes for ever that it has no successor. */
public final class LeaseRemovingAgent implements ClassFileTransformer {
    private LeaseRemovingAgent() {}

    /** Writes the jar of the agent, and returns the option with which a JVM loads it. */
    static String javaOption(Path folder) throws IOException {
        Class<?> agent = LeaseRemovingAgent.class;
        String classFile = agent.getName().replace('.', '/') + ".class";
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", agent.getName());
        Path file = folder.resolve("agent.jar");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest);
                InputStream code = Objects.requireNonNull(agent.getResourceAsStream("/" + classFile))) {
            jar.putNextEntry(new JarEntry(classFile));
            code.transferTo(jar);
        }
        return "-javaagent:" + file;
    }

    public static void premain(String arguments, Instrumentation instrumentation) {
        instrumentation.addTransformer(new LeaseRemovingAgent());
    }

    @Override
    public byte @Nullable [] transform(
            ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
        if (!"dev/anvil/failover/PrimaryTerm".equals(name)) {
            return null;
        }
        return ClassFile.of().transformClass(ClassFile.of().parse(bytes), (type, element) -> {
            if (element instanceof MethodModel method && method.methodName().equalsString("hasLease")) {
                type.withMethodBody(
                        method.methodName(),
                        method.methodType(),
                        method.flags().flagsMask(),
                        code -> code.iconst_1().ireturn());
            } else {
                type.with(element);
            }
        });
    }
}
