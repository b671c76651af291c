// Verifies a token with the library jose and a signer's JWKS. Prints the claims, or the code of the error.
//
//     node jwt.mjs JWKS-URL TOKEN [SECONDS-FROM-NOW]

import { createRemoteJWKSet, jwtVerify } from 'jose';

const [url, token, seconds = '0'] = process.argv.slice(2);
const keys = createRemoteJWKSet(new URL(url), { timeoutDuration: 120_000 });
const currentDate = new Date(Date.now() + Number(seconds) * 1000);
const verified = jwtVerify(token, keys, { algorithms: ['EdDSA'], currentDate, clockTolerance: 60 });
console.log(JSON.stringify(await verified.then(({ payload }) => payload, (error) => ({ error: error.code }))));
