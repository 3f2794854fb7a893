package dev.anvil.cli.auth;

import picocli.CommandLine.Command;

/** The command group for tokens and credentials. */
@Command(
        name = "auth",
        description = "Print access tokens and temporary credentials.",
        subcommands = {PrintTokenCommand.class, CredentialProcessCommand.class})
public final class AuthCommands {}
