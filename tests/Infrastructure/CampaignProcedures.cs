namespace Procedures.Tests;

/// <summary>A campaign over all cells and the small procedure that each of them gets.</summary>
internal static class CampaignProcedures
{
    public const string Campaign = "test-campaign",
        Congress = "test-congress",
        Step = "congresses";

    /// <param name="secret">what it opens is need-to-know</param>
    public static string CampaignJson(bool secret = false) =>
        $$"""
            {
              "id": "{{Campaign}}-{{(
                secret ? 2 : 1
            )}}", "definitionId": "{{Campaign}}", "name": "Đợt đại hội (thử)", "version": {{(
                secret ? 2 : 1
            )}}, "isLatest": true, "isPublished": true,
              "customProperties": { "procedure": { "en": { "name": "Congresses (test)" }, "prefix": "DT", "subject": "organisation", "class": "B", "start": { "who": [{ "role": "provincial-organisation-officer", "of": "province" }] } } },
              "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
                { "id": "start", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu" } },
                { "id": "plan", "type": "Procedures.Intake", "version": 1, "who": [{ "role": "provincial-organisation-officer", "of": "province" }],
                  "fields": [{ "id": "name", "type": "text", "vi": "Tên đợt", "en": "Name", "required": true }, { "id": "termName", "type": "text", "vi": "Nhiệm kỳ", "en": "Term", "required": true },
                    { "id": "scheduledBy", "type": "date", "vi": "Có lịch trước", "en": "Scheduled by", "required": true, "future": true, "example": { "addDays": ["today", 28] } }, { "id": "heldBy", "type": "date", "vi": "Họp trước", "en": "Held by", "required": true, "future": true, "example": { "addDays": ["today", 170] } },
                    { "id": "closedBy", "type": "date", "vi": "Kết thúc", "en": "Closed by", "required": true, "future": true, "example": { "addDays": ["today", 230] } }],
                  "outcomes": [{ "id": "accept", "vi": "Tiếp nhận", "en": "Accept" }], "en": { "displayText": "Plan" }, "metadata": { "displayText": "Lập kế hoạch" } },
                { "id": "{{Step}}", "type": "Procedures.SubCases", "version": 1, "who": [{ "role": "provincial-organisation-officer", "of": "province" }],
                  "opens": [{ "procedure": "{{(
                secret ? "secret-" : ""
            )}}{{Congress}}", "under": "province", "data": { "termName": "plan.termName" },
                    "for": { "organisations": { "field": "organisation.type", "op": "in", "value": ["cell", "grassroots-cell"] } } }],
                  "excluded": [{ "id": "small", "vi": "Dưới 3 đảng viên chính thức", "en": "Fewer than 3 official members", "when": { "field": "organisation.officials", "op": "less-than", "value": 3 } }],
                  "milestones": [
                    { "id": "scheduled", "vi": "Có lịch", "en": "Scheduled", "late": { "vi": "Chưa có lịch", "en": "Not scheduled" }, "due": "plan.scheduledBy", "reached": "schedule", "ladder": "ladder.internal" },
                    { "id": "held", "vi": "Đã đại hội", "en": "Held", "late": { "vi": "Quá hạn của đợt", "en": "Past the campaign's limit" }, "due": "plan.heldBy", "reached": "congress.held" },
                    { "id": "planned", "vi": "Đúng ngày dự kiến", "en": "On its day", "late": { "vi": "Quá ngày dự kiến", "en": "Past its own day" }, "due": "schedule.plannedOn", "reached": "congress.held" }],
                  "done": { "field": "visits.report", "op": "more-than", "value": 0 },
                  "results": [{ "id": "postponed", "vi": "Hoãn", "en": "Postponed", "when": { "field": "congress.outcome", "op": "is", "value": "postponed" } }],
                  "counted": { "vi": "chi bộ hoàn thành đại hội", "en": "cells have held their congress" }, "until": "plan.closedBy",
                  "en": { "displayText": "Congresses of the cells" }, "metadata": { "displayText": "Triển khai đại hội chi bộ" } },
                { "id": "end", "type": "Elsa.Finish", "version": 1, "result": "closed", "en": { "displayText": "Closed" }, "metadata": { "displayText": "Kết thúc đợt" } }
              ], "connections": [
                { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "plan", "port": "In" } },
                { "source": { "activity": "plan", "port": "accept" }, "target": { "activity": "{{Step}}", "port": "In" } },
                { "source": { "activity": "{{Step}}", "port": "complete" }, "target": { "activity": "end", "port": "In" } },
                { "source": { "activity": "{{Step}}", "port": "incomplete" }, "target": { "activity": "end", "port": "In" } }
              ] }
            }
            """;

    public static string CongressJson(bool secret = false) =>
        $$"""
            {
              "id": "{{(secret ? "secret-" : "")}}{{Congress}}-1", "definitionId": "{{(
                secret ? "secret-" : ""
            )}}{{Congress}}", "name": "Đại hội chi bộ (thử)", "version": 1, "isLatest": true, "isPublished": true,
              "customProperties": { "procedure": { "en": { "name": "Congress (test)" }, "prefix": "{{(
                secret ? "DM" : "DH"
            )}}", "subject": "organisation", "class": "{{(
                secret ? "C" : "B"
            )}}", "start": { "who": [{ "role": "cell-secretary", "of": "cell" }] },
                "interrupts": [{ "id": "withdraw", "command": "withdraw", "vi": "Rút", "en": "Withdraw" }],
                "related": [{ "id": "pilots", "procedure": "{{(
                secret ? "secret-" : ""
            )}}{{Congress}}", "of": "grassroots", "when": { "field": "schedule.pilot", "op": "is", "value": true } }] } },
              "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
                { "id": "start", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu" } },
                { "id": "schedule", "type": "Procedures.Task", "version": 1, "who": [{ "role": "cell-secretary", "of": "cell" }],
                  "fields": [{ "id": "plannedOn", "type": "date", "vi": "Ngày dự kiến", "en": "Planned on", "required": true, "future": true }, { "id": "termName", "type": "text", "vi": "Nhiệm kỳ", "en": "Term" }, { "id": "pilot", "type": "yesNo", "vi": "Đại hội điểm", "en": "Pilot" }],
                  "checks": [{ "id": "pilots-first", "outcomes": ["done"], "path": "plannedOn", "vi": "Đại hội điểm ngày {related.pilots.due.planned}; chi bộ khác họp từ ngày ấy.", "en": "The pilot is on {related.pilots.due.planned}; others meet from that day on.",
                    "that": { "any": [{ "field": "pilot", "op": "is", "value": true }, { "field": "related.pilots.count", "op": "is", "value": 0 }, { "field": "plannedOn", "op": "at-least", "value": { "field": "related.pilots.due.planned" } }] } }],
                  "outcomes": [{ "id": "done", "vi": "Xong", "en": "Done" }], "en": { "displayText": "Schedule" }, "metadata": { "displayText": "Ấn định ngày" } },
                { "id": "congress", "type": "Procedures.Task", "version": 1, "who": [{ "role": "cell-secretary", "of": "cell" }],
                  "fields": [{ "id": "heldOn", "type": "date", "vi": "Ngày họp", "en": "Held on", "required": true }], "eventDate": "heldOn",
                  "outcomes": [{ "id": "held", "vi": "Đã họp", "en": "Held" }, { "id": "postponed", "vi": "Hoãn", "en": "Postponed", "returnsTo": ["congress"] }], "en": { "displayText": "Congress" }, "metadata": { "displayText": "Đại hội" } },
                { "id": "report", "type": "Procedures.Task", "version": 1, "who": [{ "role": "cell-secretary", "of": "cell" }], "fields": [], "outcomes": [{ "id": "done", "vi": "Xong", "en": "Done" }], "en": { "displayText": "Report" }, "metadata": { "displayText": "Báo cáo kết quả" } },
                { "id": "end", "type": "Elsa.Finish", "version": 1, "result": "reported", "en": { "displayText": "Reported" }, "metadata": { "displayText": "Đã báo cáo" } }
              ], "connections": [
                { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "schedule", "port": "In" } },
                { "source": { "activity": "schedule", "port": "done" }, "target": { "activity": "congress", "port": "In" } },
                { "source": { "activity": "congress", "port": "held" }, "target": { "activity": "report", "port": "In" } },
                { "source": { "activity": "report", "port": "done" }, "target": { "activity": "end", "port": "In" } }
              ] }
            }
            """;
}
