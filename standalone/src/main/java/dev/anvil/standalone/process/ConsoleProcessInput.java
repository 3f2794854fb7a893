package dev.anvil.standalone.process;

import dev.anvil.console.session.Credentials;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What the console's process reads from its standard input. Other users of the machine could see the command line.
 *
 * @param variables the settings that are not in its environment
 * @param firstSignIn the access key for which the console creates a link that signs in once
 */
record ConsoleProcessInput(Map<String, String> variables, Optional<Credentials> firstSignIn) {
    ConsoleProcessInput {
        variables = Map.copyOf(variables);
    }

    static ConsoleProcessInput read(DataInputStream in) throws IOException {
        Map<String, String> variables = new LinkedHashMap<>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            variables.put(in.readUTF(), in.readUTF());
        }
        return new ConsoleProcessInput(
                variables,
                in.readBoolean() ? Optional.of(Credentials.of(in.readUTF(), in.readUTF())) : Optional.empty());
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(variables.size());
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            out.writeUTF(variable.getKey());
            out.writeUTF(variable.getValue());
        }
        out.writeBoolean(firstSignIn.isPresent());
        if (firstSignIn.isPresent()) {
            out.writeUTF(firstSignIn.get().accessKeyId());
            out.writeUTF(firstSignIn.get().secretAccessKey());
        }
        out.flush();
    }

    @Override
    public String toString() {
        return "ConsoleProcessInput" + variables.keySet();
    }
}
