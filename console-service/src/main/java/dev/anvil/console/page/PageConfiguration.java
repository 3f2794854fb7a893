package dev.anvil.console.page;

import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.peer.GatewaySettings;
import java.io.IOException;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.http.CacheControl;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.thymeleaf.spring6.SpringTemplateEngine;
import org.thymeleaf.spring6.templateresolver.SpringResourceTemplateResolver;
import org.thymeleaf.spring6.view.ThymeleafViewResolver;

@Configuration(proxyBeanMethods = false)
class PageConfiguration {
    private static final String LIBRARIES = "classpath:/META-INF/resources/webjars/";

    @Bean
    static VersionedAssetsPath assets() throws IOException {
        return VersionedAssetsPath.find();
    }

    @Bean
    static WebMvcConfigurer assetFiles(VersionedAssetsPath assets) {
        return new WebMvcConfigurer() {
            @Override
            public void addResourceHandlers(ResourceHandlerRegistry registry) {
                registry.addResourceHandler(assets.path() + "/**")
                        .addResourceLocations("classpath:/console/assets/", LIBRARIES)
                        .setCacheControl(CacheControl.maxAge(Duration.ofDays(365))
                                .cachePublic()
                                .immutable());
            }
        };
    }

    @Bean
    static FilterRegistrationBean<SecurityHeaders> securityHeaders() {
        FilterRegistrationBean<SecurityHeaders> filter = new FilterRegistrationBean<>(new SecurityHeaders());
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE + 5);
        return filter;
    }

    @Bean
    static FilterRegistrationBean<CommonTemplateVariables> pageAttributes(
            VersionedAssetsPath assets, ObjectProvider<GatewayClient> administration, GatewaySettings gatewaySettings) {
        FilterRegistrationBean<CommonTemplateVariables> filter =
                new FilterRegistrationBean<>(new CommonTemplateVariables(assets, administration, gatewaySettings));
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE + 20);
        return filter;
    }

    @Bean
    static SpringTemplateEngine templateEngine(ApplicationContext context) {
        SpringResourceTemplateResolver files = new SpringResourceTemplateResolver();
        files.setApplicationContext(context);
        files.setPrefix("classpath:/console/templates/");
        files.setSuffix(".html");
        files.setCharacterEncoding("UTF-8");
        // While developing, changed templates are used without a restart.
        files.setCacheable(!context.getEnvironment().getProperty("anvil.console.reload", Boolean.class, false));
        SpringTemplateEngine engine = new SpringTemplateEngine();
        engine.setTemplateResolver(files);
        return engine;
    }

    @Bean
    static ThymeleafViewResolver templates(SpringTemplateEngine engine) {
        ThymeleafViewResolver resolver = new ThymeleafViewResolver();
        resolver.setTemplateEngine(engine);
        resolver.setViewClass(HtmxPageView.class);
        resolver.setCharacterEncoding("UTF-8");
        resolver.setContentType("text/html;charset=UTF-8");
        return resolver;
    }
}
