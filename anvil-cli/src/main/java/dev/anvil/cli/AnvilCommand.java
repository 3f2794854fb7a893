package dev.anvil.cli;

import dev.anvil.cli.admin.AdminCommands;
import dev.anvil.cli.admin.AlertCommands;
import dev.anvil.cli.admin.UserCommands;
import dev.anvil.cli.auth.AuthCommands;
import dev.anvil.cli.auth.LoginCommand;
import dev.anvil.cli.history.BranchCommands;
import dev.anvil.cli.history.BucketDiffCommand;
import dev.anvil.cli.history.BucketHistoryCommand;
import dev.anvil.cli.history.RestoreCommand;
import dev.anvil.cli.history.SnapshotCommands;
import dev.anvil.cli.history.UndeleteObjectsCommand;
import dev.anvil.cli.history.UndoCommand;
import dev.anvil.cli.local.DownCommand;
import dev.anvil.cli.local.LogsCommand;
import dev.anvil.cli.local.StatusCommand;
import dev.anvil.cli.manifest.ApplyCommand;
import dev.anvil.cli.manifest.ExportCommand;
import dev.anvil.cli.object.BucketCommands;
import dev.anvil.cli.object.CopyCommand;
import dev.anvil.cli.object.FindCommand;
import dev.anvil.cli.object.FolderSizesCommand;
import dev.anvil.cli.object.ListObjectsCommand;
import dev.anvil.cli.object.MakeBucketCommand;
import dev.anvil.cli.object.MoveCommand;
import dev.anvil.cli.object.ObjectCommands;
import dev.anvil.cli.object.RemoveBucketCommand;
import dev.anvil.cli.object.RemoveObjectsCommand;
import dev.anvil.cli.object.ShareCommand;
import dev.anvil.cli.object.SyncCommand;
import picocli.CommandLine.Command;

/** The root command. Its help is {@link HelpCommand#overview}. */
@Command(
        name = "anvil",
        versionProvider = VersionCommand.class,
        description = "Anvil is an S3-compatible object store.",
        subcommands = {
            ListObjectsCommand.class,
            FindCommand.class,
            FolderSizesCommand.class,
            CopyCommand.class,
            MoveCommand.class,
            SyncCommand.class,
            RemoveObjectsCommand.class,
            ShareCommand.class,
            MakeBucketCommand.class,
            RemoveBucketCommand.class,
            BucketHistoryCommand.class,
            UndoCommand.class,
            UndeleteObjectsCommand.class,
            RestoreCommand.class,
            SnapshotCommands.class,
            BranchCommands.class,
            BucketDiffCommand.class,
            UserCommands.class,
            StatusCommand.class,
            AlertCommands.class,
            DownCommand.class,
            LogsCommand.class,
            BucketCommands.class,
            ObjectCommands.class,
            ApplyCommand.class,
            ExportCommand.class,
            AdminCommands.class,
            LoginCommand.class,
            AuthCommands.class,
            CompletionCommand.class,
            VersionCommand.class,
            HelpCommand.class
        })
final class AnvilCommand {}
