package dev.anvil.gateway.s3.form;

import dev.anvil.gateway.auth.AccessKeyResolver;
import dev.anvil.gateway.body.BlockPool;
import dev.anvil.gateway.s3.AccessCheck;
import dev.anvil.gateway.s3.HandlerTable;
import dev.anvil.gateway.s3.S3Operation;
import dev.anvil.signature.PostPolicySignatureVerifier;
import dev.anvil.signature.SigV2Setting;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class FormConfiguration {
    /** The handler table is used lazily, because it contains this handler itself. */
    @Bean
    PostObjectOperation postObjectHandler(
            AccessKeyResolver keys,
            SigV2Setting sigV2,
            AccessCheck access,
            ObjectProvider<HandlerTable> handlers,
            BlockPool blocks) {
        return new PostObjectOperation(
                new PostPolicySignatureVerifier<>(keys, sigV2),
                access,
                () -> handlers.getObject().find(S3Operation.PUT_OBJECT).orElseThrow(),
                blocks);
    }
}
