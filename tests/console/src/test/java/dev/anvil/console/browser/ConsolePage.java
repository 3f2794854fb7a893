package dev.anvil.console.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.List;
import java.util.function.Consumer;

/**
 * A page of the console, or a dialog on it. The addresses belong to {@link SampleData}.
 *
 * @param action what a person does there, for example to open the dialog
 */
record ConsolePage(String name, String address, Consumer<Page> action) {
    private static final String BUCKET = "/buckets/" + SampleData.BUCKET;
    private static final String FILE = BUCKET + "/object?key=";
    private static final String SITE = "/buckets/" + SampleData.SITE_BUCKET;
    private static final String BRANCH = "/buckets/" + SampleData.BRANCH;

    /** All pages for signed-in people. */
    static final List<ConsolePage> ALL = List.of(
            page("buckets", "/buckets"),
            page("create-bucket", "/buckets", click("Create bucket")),
            page("objects", BUCKET),
            page("objects-selected", BUCKET, select("customers.csv")),
            page("objects-move", BUCKET, select("customers.csv").andThen(click("Copy or move"))),
            page("objects-delete", BUCKET, select("2026").andThen(click("Delete"))),
            page("objects-deleted", BUCKET + "?deleted=true"),
            page("objects-not-found", BUCKET + "?filter=zebra"),
            page("objects-search", BUCKET + "?filter=report"),
            page("objects-filters", BUCKET, click("Filters")),
            page("objects-filtered", BUCKET + "?larger=100&newer-than=7d"),
            page("objects-menu", BUCKET, click("Menu of customers.csv")),
            page(
                    "objects-grid",
                    "/buckets/photos",
                    click("Show as a grid")
                            .andThen(awaited(".thumb img"))
                            .andThen(page -> page.evaluate("localStorage.removeItem('anvil.view')"))),
            page("palette", BUCKET, page -> {
                page.keyboard().press("Control+k");
                page.getByRole(AriaRole.COMBOBOX).fill("re");
                assertThat(page.getByText("Searched all")).isVisible();
            }),
            page("keys", BUCKET, page -> page.keyboard().press("?")),
            page("objects-empty", "/buckets/" + SampleData.EMPTY_BUCKET),
            page("file-markdown", FILE + "README.md", awaited("iframe")),
            page("file-image", FILE + "headquarters.jpg"),
            page("file-table", FILE + "customers.csv"),
            page("file-other", FILE + "sales.xlsx"),
            page("file-deleted", FILE + "old.txt"),
            page("file-lock", "/buckets/" + SampleData.LOCKED_BUCKET + "/object?key=lease.txt"),
            page("file-share", FILE + "README.md", click("Share").andThen(awaited(".qr"))),
            page("file-metadata", FILE + "README.md", click("Edit the metadata")),
            page("file-rename", FILE + "README.md", page -> {
                page.getByLabel("More actions").click();
                click("Rename, copy or move").accept(page);
            }),
            page(
                    "file-compare",
                    FILE + "README.md",
                    page -> page.getByLabel("Changes of this version").first().click()),
            page("past", SITE + "?at=before-relaunch"),
            page("past-slider", SITE, page -> {
                page.getByRole(AriaRole.SLIDER).press("ArrowLeft");
                assertThat(page.locator(".past")).isVisible();
            }),
            page("past-time", SITE, click("Now")),
            page("past-file", SITE + "/object?key=index.html&at=before-relaunch"),
            page("past-restore", SITE + "?at=before-relaunch", load("Restore the bucket")),
            page("past-deleted", SITE + "?deleted=true"),
            page("past-deleted-file", SITE + "/object?key=jobs.html"),
            page("activity", SITE + "/activity"),
            page("activity-off", BUCKET + "/activity?prefix=2026/"),
            page("activity-author", SITE + "/activity", click("Undo by author")),
            page("activity-undo", SITE + "/activity", load("Undo these changes by deploy-job")),
            page("snapshots", SITE + "/snapshots"),
            page("snapshots-none", BUCKET + "/snapshots"),
            page("snapshots-schedule", SITE + "/snapshots", click("Schedule")),
            page("snapshots-lock", SITE + "/snapshots", load("Lock spring-sale")),
            page("branches", SITE + "/branches"),
            page("branches-create", SITE + "/branches", click("Create branch")),
            page("branch", BRANCH),
            page("branch-changes", BRANCH + "/merge"),
            page("branch-merge", BRANCH + "/merge", click("Merge")),
            page("settings", BUCKET + "/settings"),
            page("settings-history", SITE + "/settings/history"),
            page("settings-versioning", BUCKET + "/settings/versioning"),
            page("settings-lifecycle", BUCKET + "/settings/lifecycle"),
            page("settings-lock", BUCKET + "/settings/lock"),
            page("settings-encryption", BUCKET + "/settings/encryption"),
            page("settings-public-access", BUCKET + "/settings/public-access"),
            page("settings-policy", BUCKET + "/settings/policy"),
            page("settings-cors", BUCKET + "/settings/cors"),
            page("settings-website", BUCKET + "/settings/website"),
            page("settings-events", BUCKET + "/settings/events"),
            page("settings-access-logs", BUCKET + "/settings/access-logs"),
            page("settings-replication", BUCKET + "/settings/replication"),
            page("settings-tags", BUCKET + "/settings/tags"),
            page("settings-quota", BUCKET + "/settings/quota"),
            page("users", "/access/users"),
            page("user-create", "/access/users", click("Create user").andThen(ConsolePage::grant)),
            page("user", "/access/users/ada"),
            page("user-grant", "/access/users/ada", click("Give access").andThen(ConsolePage::grant)),
            page("groups", "/access/groups"),
            page("group", "/access/groups/finance"),
            page("roles", "/access/roles"),
            page("role", "/access/roles/auditor"),
            page("policies", "/access/policies"),
            page("policy-editor", "/access/users/ada/policy?policy=read-reports"),
            page("tenants", "/access/tenants"),
            page(
                    "requests",
                    "/requests",
                    page -> assertThat(page.locator(".request-table")).isVisible()),
            page("request-denied", "/requests?status=DENIED&user=ada", load("Why?")),
            page("home", "/"),
            page("cluster", "/admin/cluster"),
            page("cluster-drive", "/admin/cluster", page -> {
                page.locator(".drive").first().click();
                assertThat(page.getByText("How to replace it")).isVisible();
            }),
            page("cluster-drain", "/admin/cluster", click("Drain")),
            page("cluster-add-node", "/admin/cluster", click("Add a node")),
            page("second-site", "/admin/replications"),
            page("tasks", "/admin/tasks"),
            page("tasks-failed", "/admin/tasks?state=dead-letter"),
            page(
                    "audit-log",
                    "/admin/audit",
                    page -> page.locator(".audit summary").first().click()),
            page("not-found", "/buckets/no-such-bucket"));

    static final List<ConsolePage> WITHOUT_SESSION =
            List.of(page("sign-in", "/sign-in"), page("sign-in-password", "/sign-in/password"));

    private static ConsolePage page(String name, String address) {
        return page(name, address, _ -> {});
    }

    private static ConsolePage page(String name, String address, Consumer<Page> action) {
        return new ConsolePage(name, address, action);
    }

    private static Consumer<Page> click(String button) {
        return page -> page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .first()
                .click();
    }

    /** Opens a dialog whose content is loaded first. */
    private static Consumer<Page> load(String button) {
        return click(button)
                .andThen(page -> assertThat(page.getByRole(AriaRole.DIALOG)).isVisible());
    }

    private static void grant(Page page) {
        page.getByRole(AriaRole.DIALOG).getByLabel("Folder").fill("2026");
        page.getByRole(AriaRole.DIALOG).getByLabel("Bucket").fill(SampleData.BUCKET);
        assertThat(page.getByLabel("The resulting policy")).containsText("2026");
    }

    private static Consumer<Page> awaited(String selector) {
        return page -> assertThat(page.locator(selector).first()).isVisible();
    }

    private static Consumer<Page> select(String entry) {
        return page -> page.getByLabel("Select " + entry).check();
    }

    /** Opens the page and waits until all its parts are loaded. */
    void open(Page page) {
        page.navigate(address);
        action.accept(page);
        // Parts of long tables are loaded when they become visible.
        page.waitForFunction("""
                () => {
                  const missing = document.querySelector('.skeleton');
                  missing?.scrollIntoView({block: missing.getBoundingClientRect().bottom > innerHeight ? 'start' : 'nearest'});
                  return !missing;
                }""", null, new Page.WaitForFunctionOptions().setPollingInterval(50));
    }
}
