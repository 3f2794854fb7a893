package dev.anvil.cli.admin;

import dev.anvil.client.FolderPermission;
import dev.anvil.client.Json;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.ShortPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options that name permissions of a user. Each stands for a policy of IAM, and can be repeated. */
final class PermissionOptions {
    private static final String FOLDER = "BUCKET[/FOLDER]";
    private static final String JSON = ".json";

    @Option(names = "--read", paramLabel = FOLDER, description = "List and download. '*' means all buckets.")
    private List<String> read = new ArrayList<>();

    @Option(
            names = "--write",
            paramLabel = FOLDER,
            description = "List, download, upload, delete, and bring back from the history.")
    private List<String> write = new ArrayList<>();

    @Option(names = "--upload", paramLabel = FOLDER, description = "Only upload.")
    private List<String> upload = new ArrayList<>();

    @Option(names = "--manage", paramLabel = FOLDER, description = "Everything, with the settings of a bucket.")
    private List<String> manage = new ArrayList<>();

    @Option(
            names = "--policy",
            paramLabel = "NAME|FILE.json",
            description = "A policy of IAM: the name of one, such as AmazonS3ReadOnlyAccess, or a file.")
    private List<String> policies = new ArrayList<>();

    /** Checks the options and reads the files, so that a mistake is found before anything changes. */
    List<UserPolicies.Requested> policies() {
        List<UserPolicies.Requested> all = new ArrayList<>();
        try {
            read.forEach(location -> all.add(folder(FolderPermission.Level.READ, location)));
            write.forEach(location -> all.add(folder(FolderPermission.Level.WRITE, location)));
            upload.forEach(location -> all.add(folder(FolderPermission.Level.UPLOAD, location)));
            manage.forEach(location -> all.add(folder(FolderPermission.Level.MANAGE, location)));
            policies.forEach(policy -> all.add(policy(policy)));
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()), e);
        }
        Set<String> names = new HashSet<>();
        for (UserPolicies.Requested policy : Set.copyOf(all)) {
            if (!names.add(policy.name())) {
                throw new CommandFailure("two different policies are named " + policy.name() + ": rename one file");
            }
        }
        return all;
    }

    List<UserPolicies.Requested> atLeastOnePolicy() {
        List<UserPolicies.Requested> all = policies();
        if (all.isEmpty()) {
            throw new CommandFailure("nothing to change: give --read, --write, --upload, --manage or --policy");
        }
        return all;
    }

    private static UserPolicies.Requested folder(FolderPermission.Level level, String location) {
        FolderPermission permission = FolderPermission.parse(level, location);
        return new UserPolicies.Inline(permission.name(), permission.document());
    }

    private static UserPolicies.Requested policy(String argument) {
        if (argument.contains("|")) {
            return new UserPolicies.ShortForm(ShortPolicy.parse(argument));
        }
        return argument.endsWith(JSON) ? file(Path.of(argument)) : new UserPolicies.Named(argument);
    }

    private static UserPolicies.Requested file(Path file) {
        String document;
        try {
            document = Files.readString(file);
        } catch (IOException e) {
            throw new CommandFailure("the policy file " + file + " does not exist or cannot be read", e);
        }
        if (!Json.parseObject(document).has("Statement")) {
            throw new CommandFailure(file + " is not a policy of IAM, which is a JSON object with a Statement");
        }
        String name = String.valueOf(file.getFileName());
        return new UserPolicies.Inline(name.substring(0, name.length() - JSON.length()), document);
    }
}
