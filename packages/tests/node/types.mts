import { shareServer, start, workerAccount, type Account, type Partita } from "partita";
import { usePartita as withJest } from "partita/jest";
import { withPartita } from "partita/jest-config";
import { useAccount, usePartita as withVitest } from "partita/vitest";
import { partita } from "partita/vitest-plugin";

export const servers: Partita[] = [await start({ init: "tables" }), withJest(), withVitest({ options: [] })];
export const expired: number = await servers[0].controls.expireNow("Orders");
// @ts-expect-error: not a kind of failure
await servers[0].controls.fail("Orders", "slow");
// @ts-expect-error: not a time
await servers[0].controls.shiftClock("soon");

export const accounts: Account[] = [await servers[0].fork(), useAccount()(), await useAccount({})({ task: {} }).fork()];
export const stop: () => Promise<void> = await shareServer({ init: "tables" });

export const plugin: { name: string } = partita({ template: "cdk.out", triggers: true, advise: ["--baseline", "advice.json"] });
export const config: { preset: string } = withPartita({ preset: "ts-jest" }, { reset: "file", redirect: [8000] });
export const delivered: number = await workerAccount().waitForTriggers();
// @ts-expect-error: not a setting
partita({ port: 8000 });
