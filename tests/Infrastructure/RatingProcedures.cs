namespace Procedures.Tests;

/// <summary>Short ratings of members and organisations in the place of those that are shipped, with the steps that the campaign of a year looks at.</summary>
internal static class RatingProcedures
{
    public const string Campaign = "rating-campaign",
        Member = "member-rating",
        Organisation = "organisation-rating",
        Step = "launch";

    public static string MemberJson =>
        Json(Member, "member", "Xếp loại đảng viên (thử)", "XLT", "self-review", "cell-vote", "cell-report");
    public static string OrganisationJson =>
        Json(Organisation, "organisation", "Xếp loại tổ chức (thử)", "XCT", "organisation-vote", "result-report");

    private static string Json(string id, string subject, string name, string prefix, params string[] cellSteps)
    {
        string[] steps = [.. cellSteps, "appraisal", "decision-vote"];
        var tasks = string.Join(
            ",\n",
            steps.Select(step =>
                Task(
                    step,
                    step is "appraisal" or "decision-vote" ? "organisation-officer" : "cell-secretary",
                    step is "appraisal" or "decision-vote" ? "grassroots" : "cell",
                    step == cellSteps[0] ? """{ "id": "group", "type": "text", "vi": "Nhóm", "en": "Group" }"""
                        : step == "decision-vote"
                            ? """{ "id": "grade", "type": "text", "vi": "Mức", "en": "Grade", "required": true }"""
                        : ""
                )
            )
        );
        var lines = string.Join(
            ",\n",
            steps.Zip([.. steps.Skip(1), "decision"], (from, to) =>
                $$"""{ "source": { "activity": "{{from}}", "port": "done" }, "target": { "activity": "{{to}}", "port": "In" } }"""
            )
        );
        return $$"""
            {
              "id": "{{id}}-short", "definitionId": "{{id}}", "name": "{{name}}", "version": 99, "isLatest": true, "isPublished": true,
              "customProperties": { "procedure": { "en": { "name": "{{id}}" }, "prefix": "{{prefix}}", "subject": "{{subject}}", "class": "B", "start": { "who": [{ "role": "organisation-officer", "of": "grassroots" }] }, "terms": { "group": "{{cellSteps[
                0
            ]}}.group" } } },
              "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
                { "id": "start", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu" } },
                {{tasks}},
                { "id": "decision", "type": "Procedures.Task", "version": 1, "who": [{ "role": "organisation-officer", "of": "grassroots" }], "fields": [{ "id": "signedOn", "type": "date", "vi": "Ngày ký", "en": "Signed on", "required": true }], "eventDate": "signedOn",
                  "effects": [{ "on": "done", "kind": "recorded", "record": { "value": "rating" }, "from": "signedOn", "values": { "year": "period.year", "object": { "value": "{{subject}}" }, "grade": "decision-vote.grade", "decisionDate": "signedOn" } }],
                  "outcomes": [{ "id": "done", "vi": "Xong", "en": "Done" }], "en": { "displayText": "Decision" }, "metadata": { "displayText": "Quyết định" } },
                { "id": "end", "type": "Elsa.Finish", "version": 1, "result": "rated", "en": { "displayText": "Rated" }, "metadata": { "displayText": "Đã xếp loại" } }
              ], "connections": [
                { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "{{steps[
                0
            ]}}", "port": "In" } },
                {{lines}},
                { "source": { "activity": "decision", "port": "done" }, "target": { "activity": "end", "port": "In" } }
              ] }
            }
            """;
    }

    private static string Task(string id, string role, string of, string field) =>
        $$"""
            { "id": "{{id}}", "type": "Procedures.Task", "version": 1, "who": [{ "role": "{{role}}", "of": "{{of}}" }], "fields": [{{field}}], "outcomes": [{ "id": "done", "vi": "Xong", "en": "Done" }], "en": { "displayText": "{{id}}" }, "metadata": { "displayText": "{{id}}" } }
            """;
}
