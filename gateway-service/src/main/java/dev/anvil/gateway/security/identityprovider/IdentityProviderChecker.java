package dev.anvil.gateway.security.identityprovider;

import dev.anvil.gateway.backend.catalogue.Role;
import dev.anvil.gateway.backend.catalogue.RoleSource;
import dev.anvil.model.FailureMessage;
import java.io.IOException;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Contacts the identity providers and compares their configuration with the accounts. */
@Component
final class IdentityProviderChecker implements ProviderDiagnostics {
    private final SingleSignOnSettings settings;
    private final SignInMethods methods;
    private final IdentityProviderHttpClient http;
    private final AccountOidcProviderSource accountProviders;
    private final RoleSource roles;

    IdentityProviderChecker(
            SingleSignOnSettings settings,
            SignInMethods methods,
            IdentityProviderHttpClient http,
            AccountOidcProviderSource accountProviders,
            RoleSource roles) {
        this.settings = settings;
        this.methods = methods;
        this.http = http;
        this.accountProviders = accountProviders;
        this.roles = roles;
    }

    @Override
    public List<IdentityProviderStatus> checkSignInProviders() {
        List<SignInProviderSettings> providers = methods.providers();
        Map<String, List<String>> problems = checkKeys(providers.stream().map(SignInProviderSettings::issuer));
        List<IdentityProviderStatus> reports = new ArrayList<>();
        for (SignInProviderSettings provider : providers) {
            reports.add(reportOf(provider, problems.getOrDefault(provider.issuer(), List.of())));
        }
        LdapDirectory directory = methods.directory();
        if (directory.settings().isEnabled()) {
            reports.add(directoryReport(directory));
        }
        return reports;
    }

    @Override
    public List<IdentityProviderStatus> checkAccountProviders(Collection<String> arns) {
        List<AccountOidcProvider> providers = arns.stream()
                .flatMap(arn -> accountProviders.find(arn).stream())
                .toList();
        Map<String, List<String>> problems = checkKeys(providers.stream().map(AccountOidcProvider::issuer));
        return providers.stream()
                .map(provider -> reportOf(provider, problems.getOrDefault(provider.issuer(), List.of())))
                .toList();
    }

    /** Reads the keys of all issuers concurrently, because each may take seconds. Returns the problems by issuer. */
    private Map<String, List<String>> checkKeys(Stream<String> issuers) {
        Map<String, CompletableFuture<List<String>>> checks = new HashMap<>();
        issuers.distinct()
                .forEach(issuer -> checks.put(
                        issuer,
                        CompletableFuture.supplyAsync(() -> problemsWithKeys(issuer), Thread::startVirtualThread)));
        Map<String, List<String>> problems = new HashMap<>();
        checks.forEach((issuer, check) -> problems.put(issuer, check.join()));
        return problems;
    }

    private List<String> problemsWithKeys(String issuer) {
        try {
            return new OidcDiscoveryKeySource(issuer, http).read().getKeys().isEmpty()
                    ? List.of("it publishes no keys")
                    : List.of();
        } catch (IOException | ParseException | IllegalArgumentException e) {
            return List.of("its keys cannot be read: " + FailureMessage.of(e));
        }
    }

    private IdentityProviderStatus reportOf(AccountOidcProvider provider, List<String> problemsWithKeys) {
        List<String> problems = new ArrayList<>(problemsWithKeys);
        if (provider.clientIds().isEmpty() && !settings.anyAudience()) {
            problems.add("it has no client id, so no token is accepted");
        }
        return new IdentityProviderStatus(provider.arn(), provider.issuer(), provider.clientIds(), List.of(), problems);
    }

    private IdentityProviderStatus reportOf(SignInProviderSettings provider, List<String> problemsWithKeys) {
        GroupMapping<String> mapping = provider.rolesByGroup();
        List<String> problems = new ArrayList<>(problemsWithKeys);
        for (String arn : mapping.roles()) {
            Optional<Role> role = roles.findByArn(arn);
            problems.addAll(
                    role.isPresent()
                            ? problemsWithAccount(provider, role.get().tenant().accountId())
                            : List.of(arn + " does not exist"));
        }
        return new IdentityProviderStatus(
                provider.name(),
                provider.issuer(),
                List.of(provider.client()),
                entries(mapping, provider.adminRolesByGroup()),
                problems.stream().distinct().toList());
    }

    /** Sign-ins also need a provider in the account of the role. */
    private List<String> problemsWithAccount(SignInProviderSettings provider, String account) {
        String arn = "arn:aws:iam::" + account + ":oidc-provider/" + WebIdentity.withoutScheme(provider.issuer());
        Optional<AccountOidcProvider> accountProvider =
                accountProviders.find(arn).filter(found -> found.issuer().equals(provider.issuer()));
        if (accountProvider.isEmpty()) {
            return List.of("account " + account + " has no OpenID Connect provider for this issuer");
        }
        return accountProvider.get().clientIds().contains(provider.client())
                ? List.of()
                : List.of("the provider of account " + account + " does not have the client id " + provider.client());
    }

    private IdentityProviderStatus directoryReport(LdapDirectory directory) {
        GroupMapping<String> mapping = directory.roles();
        List<String> problems = new ArrayList<>();
        directory.problem().ifPresent(problems::add);
        for (String arn : mapping.roles()) {
            if (roles.findByArn(arn).isEmpty()) {
                problems.add(arn + " does not exist");
            }
        }
        return new IdentityProviderStatus(
                "LDAP", directory.settings().url(), List.of(), entries(mapping, directory.adminRoles()), problems);
    }

    private static List<String> entries(GroupMapping<?> roles, GroupMapping<?> adminRoles) {
        return Stream.concat(roles.entries(), adminRoles.entries()).toList();
    }
}
