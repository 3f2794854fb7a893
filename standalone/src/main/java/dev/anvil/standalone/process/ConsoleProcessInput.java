package dev.anvil.standalone.process;

import dev.anvil.console.session.Credentials;
import dev.anvil.console.session.OneTimeSignInLink.Link;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the console's process reads from a pipe. Other users of the machine could see the command line.
 *
 * @param variables the settings that are not in its environment
 * @param link the sign-in link that the instance has printed
 */
record ConsoleProcessInput(Map<String, String> variables, Optional<Link> link) {
    ConsoleProcessInput {
        variables = Map.copyOf(variables);
    }

    static ConsoleProcessInput read(DataInputStream in) throws IOException {
        Map<String, String> variables = new LinkedHashMap<>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            variables.put(in.readUTF(), in.readUTF());
        }
        return new ConsoleProcessInput(variables, in.readBoolean() ? Optional.of(readLink(in)) : Optional.empty());
    }

    private static Link readLink(DataInputStream in) throws IOException {
        return new Link(in.readUTF(), Credentials.of(in.readUTF(), in.readUTF()), Instant.ofEpochMilli(in.readLong()));
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(variables.size());
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            out.writeUTF(variable.getKey());
            out.writeUTF(variable.getValue());
        }
        out.writeBoolean(link.isPresent());
        if (link.isPresent()) {
            out.writeUTF(link.get().key());
            out.writeUTF(link.get().credentials().accessKeyId());
            out.writeUTF(link.get().credentials().secretAccessKey());
            out.writeLong(link.get().expires().toEpochMilli());
        }
        out.flush();
    }

    @Override
    public String toString() {
        return "ConsoleProcessInput" + variables.keySet();
    }
}
