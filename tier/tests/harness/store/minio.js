// A real S3 server with a bucket named "files". It checks every signature, session token and permission.

import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { folder, freeAddress, launch, onPath } from "../processes.js";

export const needsMinio = { skip: !onPath("minio") && "MinIO is not installed" };

export async function minio(region = "us-east-1") {
  const [address, data] = [await freeAddress(), folder()];
  const [key, secret] = ["centralita", randomUUID()];
  const env = {
    HOME: data,
    MINIO_ROOT_USER: key,
    MINIO_ROOT_PASSWORD: secret,
    MINIO_UPDATE: "off",
    MINIO_SITE_REGION: region,
  };
  const args = ["server", join(data, "objects"), "--address", address, "--console-address", await freeAddress()];
  function signed(service, path, ...more) {
    const signature = ["--aws-sigv4", `aws:amz:${region}:${service}`, "--user", `${key}:${secret}`];
    return execFileSync("curl", ["-sf", ...signature, ...more, `http://${address}${path}`]);
  }
  const curl = (path, ...more) => signed("s3", `/files${path}`, ...more);
  const server = {
    curl,
    env: { AWS_ENDPOINT: `http://${address}`, AWS_ACCESS_KEY_ID: key, AWS_SECRET_ACCESS_KEY: secret },
    /** Without the short-lived objects of the tier's checks. */
    objects: () => (String(curl("")).match(/(?<=<Key>)[^<]+/g) ?? []).filter((name) => !name.includes("check/")),
    /** Temporary credentials that allow these actions on the bucket's objects. */
    issue(actions = ["s3:PutObject", "s3:GetObject", "s3:DeleteObject"]) {
      const statement = { Effect: "Allow", Action: actions, Resource: ["arn:aws:s3:::files/*"] };
      const Policy = JSON.stringify({ Version: "2012-10-17", Statement: [statement] });
      const form = new URLSearchParams({ Action: "AssumeRole", Version: "2011-06-15", Policy });
      const answer = String(signed("sts", "/", "--data", String(form)));
      const text = (name) => answer.match(`<${name}>([^<]+)`)[1];
      return {
        AccessKeyId: text("AccessKeyId"),
        SecretAccessKey: text("SecretAccessKey"),
        Token: text("SessionToken"),
      };
    },
    async start() {
      server.process = launch("minio", args, { env });
      await server.process.printed(/API: http/);
    },
  };
  await server.start();
  curl("", "-X", "PUT");
  return server;
}
