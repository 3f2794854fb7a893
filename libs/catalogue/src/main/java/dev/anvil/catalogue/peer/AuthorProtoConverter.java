// SPDX-License-Identifier: Apache-2.0
package dev.anvil.catalogue.peer;

import dev.anvil.model.Author;

/** Converts authors for the public API. Internal messages contain only their ids. */
public final class AuthorProtoConverter {
    private AuthorProtoConverter() {}

    public static dev.anvil.api.v1.Author message(Author author) {
        return dev.anvil.api.v1.Author.newBuilder()
                .setId(author.id())
                .setName(author.name())
                .setAccessKeyId(author.accessKeyId())
                .setAccountId(author.accountId())
                .build();
    }
}
