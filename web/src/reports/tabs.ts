/** What each tab shows. The page requests only the metrics that are named here. */

import type { Key, Metric } from "./i18n.ts";

export const DIMENSIONS = ["unit", "service", "queue", "channel", "agent", "bot", "tag", "missed_deadline"] as const;
export type Dimension = (typeof DIMENSIONS)[number];

export type BreakdownName =
  "wait_histogram" | "dispositions" | "survey_scores" | "bot_results" | "bot_lookups" | "action_outcomes" | "not_ready_reasons";

export interface TableLayout {
  title: Key;
  /** Rows start sorted by the first one. */
  columns: Metric[];
  /** Adds a bar for the first column. */
  bars?: boolean;
}

export interface Tab {
  filters: Dimension[];
  /** The dimensions that its tables can be grouped by; the first is the default. */
  groups: Dimension[];
  /** Whether the tiles show the tables' total, rather than the total of all conversations. */
  tilesFromTable?: boolean;
  /** The tab is empty if all of these are zero. */
  activity: Metric[];
  tiles: Metric[];
  /** Stacked bars over time, a line across them, and metrics that appear only in their legend and table. */
  volume?: { title: Key; bars: Metric[]; line?: Metric; more?: Metric[] };
  /** The metrics that the trend line can show. */
  trends: Metric[];
  heatMap?: Metric[];
  tables: TableLayout[];
  breakdowns: BreakdownName[];
}

const COMMON_FILTERS: Dimension[] = ["unit", "service", "queue", "channel"];

/** The figures that all channels have. */
const MAIN_TILES: Metric[] = ["received", "resolved", "first_reply_time", "replies_in_time", "backlog", "csat"];
const MAIN_COLUMNS: Metric[] = ["received", "resolved", "first_reply_time", "replies_in_time", "backlog", "oldest_wait", "csat"];
const MAIN_TRENDS: Metric[] = ["first_reply_time", "replies_in_time", "csat", "received", "resolved"];
const MAIN_VOLUME: Tab["volume"] = { title: "chart.received", bars: ["received"], line: "resolved" };
const CHANNELS_TABLE: TableLayout = { title: "table.channels", columns: MAIN_COLUMNS, bars: true };

/** It is shown only if the period has such work. */
export const INBOX_TABLE: TableLayout = {
  title: "table.inbox",
  columns: ["inbox_replies", "replies_in_time", "inbox_late", "inbox_reply_time"],
};

const tabs = {
  overview: {
    filters: COMMON_FILTERS,
    groups: ["channel"],
    activity: ["started", "closed", "received", "offered", "inbox_replies", "inbox_late", "backlog"],
    tiles: MAIN_TILES,
    volume: MAIN_VOLUME,
    trends: MAIN_TRENDS,
    heatMap: ["received", "first_reply_time"],
    tables: [CHANNELS_TABLE],
    breakdowns: ["action_outcomes"],
  },
  queues: {
    filters: COMMON_FILTERS,
    groups: ["queue", "service", "unit"],
    activity: [
      "received",
      "backlog",
      "offered",
      "answered",
      "abandoned",
      "turned_away",
      "handled",
      "inbox_replies",
      "inbox_late",
    ],
    tiles: [...MAIN_TILES, "offered", "answered", "service_level", "asa", "longest_wait", "abandon_rate"],
    volume: { title: "chart.volume", bars: ["answered", "timed_out", "abandoned"], line: "received", more: ["offered"] },
    trends: [
      "service_level",
      "offered",
      "asa",
      "longest_wait",
      "abandon_rate",
      "time_to_abandon",
      "first_response_time",
      "received",
    ],
    heatMap: ["received", "offered", "service_level", "asa", "abandoned"],
    tables: [
      {
        title: "table.queues",
        columns: [
          "received",
          "resolved",
          "backlog",
          "offered",
          "answered",
          "abandoned",
          "timed_out",
          "flow_out",
          "turned_away",
          "follow_ups",
          "service_level",
          "asa",
          "longest_wait",
          "abandon_rate",
          "first_response_time",
          "aht",
          "missed_deadlines",
        ],
      },
      INBOX_TABLE,
    ],
    breakdowns: ["wait_histogram"],
  },
  agents: {
    filters: [...COMMON_FILTERS, "agent"],
    groups: ["agent"],
    activity: ["received", "handled", "signed_in_time", "inbox_replies", "inbox_late", "backlog"],
    tiles: MAIN_TILES,
    volume: { title: "chart.time", bars: ["busy_time", "available_time", "not_ready_time"] },
    trends: ["resolved", "first_reply_time", "handled", "aht", "wrap_up_time", "response_time", "acceptance_rate", "occupancy"],
    tables: [
      { title: "table.agents", columns: [...MAIN_COLUMNS, "survey_answers"], bars: true },
      {
        title: "table.chats",
        columns: [
          "handled",
          "aht",
          "wrap_up_time",
          "agent_first_response_time",
          "response_time",
          "acceptance_rate",
          "offers_missed",
          "transfer_rate",
          "missed_deadlines",
        ],
      },
      {
        title: "table.time",
        columns: [
          "signed_in_time",
          "busy_time",
          "available_time",
          "not_ready_time",
          "occupancy",
          "concurrency",
          "capacity_utilization",
        ],
      },
      INBOX_TABLE,
    ],
    breakdowns: ["not_ready_reasons", "dispositions"],
  },
  bots: {
    filters: ["unit", "service", "channel", "bot"],
    groups: ["bot"],
    tilesFromTable: true,
    activity: ["bot_conversations", "bot_messages"],
    tiles: ["bot_conversations", "bot_containment", "bot_contained", "bot_handovers", "bot_messages", "csat"],
    volume: { title: "chart.bots", bars: ["bot_contained", "bot_handovers"] },
    trends: ["bot_containment", "bot_conversations"],
    tables: [
      {
        title: "table.bots",
        columns: [
          "bot_conversations",
          "bot_contained",
          "bot_handovers",
          "bot_containment",
          "bot_messages",
          "csat",
          "survey_answers",
        ],
      },
    ],
    breakdowns: ["bot_results", "survey_scores", "bot_lookups"],
  },
  channels: {
    filters: COMMON_FILTERS,
    groups: ["channel"],
    activity: ["started", "closed", "offered", "customer_messages", "inbox_replies", "inbox_late", "backlog"],
    tiles: MAIN_TILES,
    volume: MAIN_VOLUME,
    trends: [...MAIN_TRENDS, "first_response_time", "response_time", "resolution_time", "service_level"],
    tables: [
      CHANNELS_TABLE,
      {
        title: "table.traffic",
        columns: [
          "started",
          "customer_messages",
          "agent_messages",
          "service_level",
          "first_response_time",
          "response_time",
          "resolution_time",
        ],
      },
      INBOX_TABLE,
    ],
    breakdowns: [],
  },
  satisfaction: {
    filters: [...COMMON_FILTERS, "agent", "tag"],
    groups: ["queue", "agent", "channel", "service"],
    activity: ["closed"],
    tiles: ["csat", "mean_score", "survey_answers", "survey_satisfied", "survey_response_rate", "closed"],
    trends: ["csat", "mean_score", "survey_response_rate"],
    tables: [
      {
        title: "table.satisfaction",
        columns: ["csat", "mean_score", "survey_answers", "survey_response_rate"],
        bars: true,
      },
    ],
    breakdowns: ["survey_scores", "dispositions"],
  },
  tags: {
    filters: [...COMMON_FILTERS, "tag", "missed_deadline"],
    groups: ["tag", "missed_deadline"],
    activity: ["started", "closed"],
    tiles: ["received", "closed", "response_time", "aht", "resolution_time", "csat"],
    trends: [],
    tables: [
      {
        title: "table.tags",
        columns: [
          "received",
          "closed",
          "first_reply_time",
          "average_wait",
          "first_response_time",
          "response_time",
          "aht",
          "resolution_time",
          "csat",
          "survey_answers",
        ],
        bars: true,
      },
    ],
    breakdowns: ["dispositions"],
  },
} satisfies Record<string, Tab>;

export type TabName = keyof typeof tabs;
export const TABS: Record<TabName, Tab> = tabs;

/** Agents get only their own figures, which say nothing about queues or bots. */
export const tabsFor = (isSupervisor: boolean): TabName[] =>
  isSupervisor ? (Object.keys(tabs) as TabName[]) : ["agents", "satisfaction"];

/** The upper bounds of the wait histogram's classes, in seconds. Each can be the service level's threshold. */
export const WAIT_CLASSES = ["5", "10", "15", "20", "30", "45", "60", "90", "120", "180", "300", "600"];
