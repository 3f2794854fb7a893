/**
 * The audit log of administrative changes. An entry is written in the transaction of its change, so that neither exists
 * without the other. Only changes that span several transactions have an entry in a transaction of its own.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Every change of tenants, identities, policies and buckets is in the audit log with its author. Refused changes
 *       are absent (AdministrationIT, AllInOneIT, IamIT, SettingsTest).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.audit;

import org.jspecify.annotations.NullMarked;
