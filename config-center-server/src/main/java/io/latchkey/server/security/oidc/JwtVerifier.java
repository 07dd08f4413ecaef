package io.latchkey.server.security.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import java.net.MalformedURLException;
import java.net.URI;
import java.text.ParseException;
import java.util.Map;
import java.util.Set;

/** Reads what a provider has signed, and nothing else. Blocks when its keys are not known yet; any thread. */
final class JwtVerifier {
    private static final Set<JWSAlgorithm> ALGORITHMS = Set.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512);

    private static final JOSEObjectTypeVerifier<SecurityContext> IDENTITY =
            new DefaultJOSEObjectTypeVerifier<>(JOSEObjectType.JWT, null);
    private static final JOSEObjectTypeVerifier<SecurityContext> ANY =
            new DefaultJOSEObjectTypeVerifier<>(JOSEObjectType.JWT, new JOSEObjectType("at+jwt"), null);

    private final TrustedIssuers issuers;
    private final JWKSource<SecurityContext> keys;

    /** The keys are fetched when they are needed, and again when the provider signs with an unknown one. */
    JwtVerifier(OidcDiscoveryMetadata provider, OidcHttpClient http) throws OidcProvider.Refused {
        issuers = provider.issuers();
        try {
            keys = JWKSourceBuilder.create(URI.create(provider.keys()).toURL(), http)
                    .retrying(true)
                    .build();
        } catch (MalformedURLException | IllegalArgumentException e) {
            throw OidcProvider.Refused.setUpWrongly("invalid jwks_uri '" + provider.keys() + "'");
        }
    }

    /** What a token says of who has signed in; it must be for this client and this sign-in. */
    Map<String, Object> identity(String token, String clientId, String nonce) throws OidcProvider.Refused {
        JWTClaimsSet exact = new JWTClaimsSet.Builder().claim("nonce", nonce).build();
        try {
            return claims(
                    token, IDENTITY, new DefaultJWTClaimsVerifier<>(clientId, exact, Set.of("sub", "exp", "iat")));
        } catch (ParseException | BadJOSEException | JOSEException e) {
            throw OidcProvider.Refused.setUpWrongly(
                    "the identity provider's token failed validation: " + e.getMessage());
        }
    }

    /** What else the provider has signed for the same person; empty if that is not for us to read. */
    Map<String, Object> more(String token, String subject) {
        JWTClaimsSet exact = new JWTClaimsSet.Builder().subject(subject).build();
        try {
            return claims(token, ANY, new DefaultJWTClaimsVerifier<>(exact, Set.of()));
        } catch (ParseException | BadJOSEException | JOSEException e) {
            return Map.of(); // to us such a token need be no more than a word
        }
    }

    private Map<String, Object> claims(
            String token,
            JOSEObjectTypeVerifier<SecurityContext> type,
            DefaultJWTClaimsVerifier<SecurityContext> verifier)
            throws ParseException, BadJOSEException, JOSEException {
        DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
        processor.setJWSTypeVerifier(type);
        processor.setJWSKeySelector(new JWSVerificationKeySelector<>(ALGORITHMS, keys));
        processor.setJWTClaimsSetVerifier(verifier);
        JWTClaimsSet claims = processor.process(token, null);
        if (claims.getIssuer() == null || !issuers.names().contains(claims.getIssuer())) {
            throw new BadJWTException("the issuer is " + claims.getIssuer() + ", expected " + issuers.names());
        }
        return claims.getClaims();
    }
}
