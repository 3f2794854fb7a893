package dev.anvil.console.iam;

import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.peer.IamClientFactory;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Passes the {@link SelectedAccount} to the methods of controllers that declare it as a parameter. */
@Configuration(proxyBeanMethods = false)
class AccountArgumentConfiguration implements WebMvcConfigurer, HandlerMethodArgumentResolver {
    private final GatewayClient gateway;
    private final IamClientFactory iam;

    AccountArgumentConfiguration(GatewayClient gateway, IamClientFactory iam) {
        this.gateway = gateway;
        this.iam = iam;
    }

    @Bean
    static FilterRegistrationBean<ChosenTenantFilter> chosenTenantFilter() {
        FilterRegistrationBean<ChosenTenantFilter> filter = new FilterRegistrationBean<>(new ChosenTenantFilter());
        filter.addUrlPatterns("/access/*", "/requests/*");
        return filter;
    }

    @Override
    public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
        resolvers.add(this);
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.getParameterType().equals(SelectedAccount.class);
    }

    @Override
    public Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest web,
            @Nullable WebDataBinderFactory binders) {
        HttpServletRequest request = (HttpServletRequest) web.getNativeRequest();
        SelectedAccount account = new SelectedAccount(
                ConsoleSession.of(request).orElseThrow(), ChosenTenantFilter.tenant(request), gateway, iam);
        request.setAttribute("account", account);
        return account;
    }
}
