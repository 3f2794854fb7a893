package dev.anvil.cli.object;

import dev.anvil.cli.history.PurgeObjectCommand;
import dev.anvil.cli.history.UndeleteObjectsCommand;
import picocli.CommandLine.Command;

/** The command group for objects. */
@Command(
        name = "object",
        aliases = "objects",
        description = "All commands for objects, also head, undelete and purge.",
        subcommands = {
            PutObjectCommand.class,
            GetObjectCommand.class,
            CopyCommand.class,
            MoveCommand.class,
            SyncCommand.class,
            ShareCommand.class,
            ListObjectsCommand.class,
            HeadObjectCommand.class,
            RemoveObjectsCommand.class,
            UndeleteObjectsCommand.class,
            PurgeObjectCommand.class
        })
public final class ObjectCommands {}
