package dev.anvil.console.browser;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.LoadState;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Creates the images of the console in docs/images again, and images of all pages in target/screenshots: in both
 * themes, for desktops and phones.
 */
@RunsIn(Level.BY_HAND)
class ScreenshotsIT {
    private static final Path MODULE = Path.of(System.getProperty("basedir", "."));
    private static final Path ALL_PAGES = MODULE.resolve("target/screenshots");
    private static final Path DOCUMENTATION = MODULE.resolve("../../docs/images");

    @TempDir
    private static Path folder;

    private static Store store;
    private static Playwright playwright;
    private static Browser browser;
    private static String session;

    /** Creates the content and keeps the session, because the printed link is valid once. */
    @BeforeAll
    static void start() throws IOException, InterruptedException {
        store = Store.start(folder.resolve("data"), 6, Map.of());
        playwright = Browsers.playwright();
        browser = Browsers.launch(playwright);
        try (BrowserContext context = browser.newContext()) {
            Page page = context.newPage();
            page.navigate(store.link());
            page.waitForURL(store.console() + "/");
            new SampleData(page, store.console()).create();
            session = context.storageState();
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        playwright.close();
        store.close();
    }

    private static BrowserContext context(ColorScheme theme, boolean phone) {
        return browser.newContext(new Browser.NewContextOptions()
                .setBaseURL(store.console())
                .setStorageState(session)
                .setColorScheme(theme)
                .setIsMobile(phone)
                .setHasTouch(phone)
                .setViewportSize(phone ? 390 : 1440, phone ? 844 : 900));
    }

    @Test
    void documentation() {
        try (BrowserContext context = context(ColorScheme.LIGHT, false)) {
            Page page = context.newPage();
            document("objects-selected", page, 1280, 680, "console-objects.png");
            document("cluster", page, 1280, 840, "console-cluster.png");
        }
    }

    /** The README shows its picture at half of the page's width, where the text of a wide window is too small. */
    @Test
    void readme() {
        try (BrowserContext context = browser.newContext(new Browser.NewContextOptions()
                .setBaseURL(store.console())
                .setStorageState(session)
                .setIsMobile(true)
                .setDeviceScaleFactor(2))) {
            document("activity", context.newPage(), 465, 328, "console-undo.png");
        }
    }

    private static void document(String name, Page page, int width, int height, String file) {
        page.setViewportSize(width, height);
        ConsolePage.ALL.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow()
                .open(page);
        // Thumbnails and the sizes of folders follow the page.
        page.waitForLoadState(LoadState.NETWORKIDLE);
        page.screenshot(new Page.ScreenshotOptions().setPath(DOCUMENTATION.resolve(file)));
    }

    @Test
    void allPages() {
        for (ColorScheme theme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
            for (boolean phone : new boolean[] {true, false}) {
                try (BrowserContext context = context(theme, phone)) {
                    Page page = context.newPage();
                    ConsolePage.ALL.forEach(each -> capture(each, page, theme, phone));
                    context.clearCookies();
                    ConsolePage.WITHOUT_SESSION.forEach(each -> capture(each, page, theme, phone));
                }
            }
        }
    }

    private static void capture(ConsolePage shown, Page page, ColorScheme theme, boolean phone) {
        shown.open(page);
        page.waitForLoadState(LoadState.NETWORKIDLE);
        String file =
                shown.name() + (phone ? "-phone-" : "-desktop-") + theme.name().toLowerCase(Locale.ROOT) + ".png";
        // A dialog is placed in the viewport, whereas a page is of interest down to its end.
        boolean hasDialog = page.locator("dialog[open]").count() > 0;
        if (!hasDialog) {
            // Otherwise the navigation, which stays in the viewport, would be drawn in the middle.
            page.evaluate("scrollTo(0, 0)");
        }
        page.screenshot(new Page.ScreenshotOptions().setFullPage(!hasDialog).setPath(ALL_PAGES.resolve(file)));
    }
}
