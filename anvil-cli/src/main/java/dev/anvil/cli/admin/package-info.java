/** Commands for administrators: regions, tenants, users, policies, tasks, nodes. */
@NullMarked
package dev.anvil.cli.admin;

import org.jspecify.annotations.NullMarked;
