// Stand-ins for Amazon's three sources of credentials, on loopback. They hand out temporary credentials of a real MinIO.

import { randomUUID } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer, request as forward } from "node:http";
import { createServer as createTlsServer } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { certificate, folder, listen } from "../processes.js";

const ROLE = "arn:aws:iam::123456789012:role/files+mail";
const ROLES_PATH = "/latest/meta-data/iam/security-credentials/";
const LIFE_MS = 3_600_000;

const xml = (fields) =>
  Object.entries(fields)
    .map(([name, value]) => `<${name}>${value}</${name}>`)
    .join("\n");
export const awsError = (status, Code) => [status, xml({ Error: xml({ Code, RequestId: randomUUID() }) })];

/** `now` is the clock by which credentials expire. */
export async function aws(bucket, now = Date.now) {
  const tokenFile = join(folder(), "token");
  const isPresentToken = (token) => token === readFileSync(tokenFile, "utf8");
  const sessions = new Set();
  const cloud = {
    /** All credentials that were handed out. */
    issued: [],
    /** The access key of each request to the bucket. */
    usedKeys: [],
    areSourcesDown: false,
    /** Gives `[status, body]` to answer a request in the bucket's place. */
    intercept: () => {},
    /** As Kubernetes does before a token expires. */
    rotateToken: () => writeFileSync(tokenFile, randomUUID()),
  };
  cloud.rotateToken();

  function issue() {
    cloud.issued.push({ ...bucket.issue(), Expiration: new Date(now() + LIFE_MS).toISOString() });
    return cloud.issued.at(-1);
  }

  /** STS API Reference, "AssumeRoleWithWebIdentity": unsigned, with its fields in the form or the query. */
  function tokenService({ url, headers }, body) {
    const isForm = headers["content-type"]?.startsWith("application/x-www-form-urlencoded");
    const form = Object.fromEntries(new URLSearchParams(isForm ? body : url.split("?")[1]));
    if (form.Action !== "AssumeRoleWithWebIdentity" || form.Version !== "2011-06-15")
      return awsError(400, "InvalidAction");
    if (!/^[\w+=,.@-]{2,64}$/.test(form.RoleSessionName ?? "")) return awsError(400, "ValidationError");
    if (!isPresentToken(form.WebIdentityToken)) return awsError(400, "InvalidIdentityToken");
    if (form.RoleArn !== ROLE) return awsError(403, "AccessDenied");
    const { Token, ...rest } = issue();
    const result = xml({ Credentials: xml({ SessionToken: Token, ...rest }) });
    return [200, xml({ AssumeRoleWithWebIdentityResponse: xml({ AssumeRoleWithWebIdentityResult: result }) })];
  }

  /** AWS SDKs and Tools Reference, "Container credential provider": the token is the whole Authorization header. */
  function containerAgent({ method, headers }) {
    return method === "GET" && isPresentToken(headers.authorization) ? [200, JSON.stringify(issue())] : [400, ""];
  }

  /** EC2 User Guide, "Use the Instance Metadata Service": where version 2 is required, a GET without a session gets 401. */
  function metadataService({ method, url, headers }) {
    if (method === "PUT" && url === "/latest/api/token") {
      const seconds = Number(headers["x-aws-ec2-metadata-token-ttl-seconds"]);
      const session = randomUUID();
      sessions.add(session);
      return seconds >= 1 && seconds <= 21_600 ? [200, session] : [400, ""];
    }
    if (!sessions.has(headers["x-aws-ec2-metadata-token"])) return [401, ""];
    if (url === ROLES_PATH) return [200, "files"];
    return url === `${ROLES_PATH}files` ? [200, JSON.stringify({ Code: "Success", ...issue() })] : [404, ""];
  }

  /** Passes requests on unchanged. It refuses expired credentials itself, because MinIO's clock cannot be moved. */
  function front(request, response) {
    const { method, url, headers } = request;
    const [, key] = `${url} ${headers.authorization}`.match(/Credential=(\w+)/);
    cloud.usedKeys.push(key);
    const isExpired = Date.parse(cloud.issued.find((one) => one.AccessKeyId === key)?.Expiration) <= now();
    const refusal = isExpired ? awsError(400, "ExpiredToken") : cloud.intercept(request);
    if (refusal) return request.resume().on("end", () => response.writeHead(refusal[0]).end(refusal[1]));
    const passed = forward(bucket.env.AWS_ENDPOINT + url, { method, headers, agent: false });
    passed.on("response", (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers)));
    passed.on("error", () => response.destroy());
    request.pipe(passed);
  }

  const handler = (service) => async (request, response) => {
    const [status, body] = cloud.areSourcesDown ? [503, ""] : service(request, await text(request));
    response.writeHead(status).end(body);
  };
  const plain = async (handle) => `http://127.0.0.1:${await listen(createServer(handle))}`;
  const { key, cert, trust } = certificate();
  const metadata = await plain(handler(metadataService));
  return Object.assign(cloud, {
    endpoint: await plain(front),
    /** The variables of each source, as the cloud sets them. */
    webIdentity: {
      AWS_ROLE_ARN: ROLE,
      AWS_WEB_IDENTITY_TOKEN_FILE: tokenFile,
      AWS_ENDPOINT_URL_STS: `https://127.0.0.1:${await listen(createTlsServer({ key, cert }, handler(tokenService)))}`,
      ...trust,
    },
    container: {
      AWS_CONTAINER_CREDENTIALS_FULL_URI: `${await plain(handler(containerAgent))}/v1/credentials`,
      AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE: tokenFile,
    },
    instance: { AWS_EC2_METADATA_SERVICE_ENDPOINT: metadata, AWS_METADATA_ENDPOINT: metadata },
  });
}
