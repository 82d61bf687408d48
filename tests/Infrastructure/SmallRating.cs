namespace Procedures.Tests;

/// <summary>A rating as small as it can be, with rule values of its own: points and a grade of one's own, the cell's ballot, the list that decides with its quota.</summary>
public static class SmallRating
{
    public const string Id = "small-rating";

    private static readonly Lazy<string> Copy = new(WriteFolder);

    /// <summary>For the setting "Workflows": the shipped procedures and rules with this one beside them.</summary>
    public static string Folder => Copy.Value;

    private static string WriteFolder()
    {
        var folder = new TemporaryFolder();
        AppDomain.CurrentDomain.ProcessExit += (_, _) => folder.Dispose();
        var shipped = Repository.Workflows;
        foreach (var file in Directory.EnumerateFiles(shipped, "*", SearchOption.AllDirectories))
        {
            var copy = folder.File(Path.GetRelativePath(shipped, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
        Directory.CreateDirectory(folder.File(Id));
        File.WriteAllText(folder.File(Path.Combine(Id, "workflow.json")), Procedure);
        File.WriteAllText(folder.File(Path.Combine("rules", "small-rating.json")), Rules);
        return folder.Path;
    }

    private static string Rule(string id, string content) =>
        $$"""{ "id": "small.{{id}}", "version": "1", "from": "2020-01-01", "to": null, "scope": "country", "state": "assumed", "basis": null, "vi": "{{id}}", "en": "{{id}}", "content": {{content}} }""";

    private static string Rules =>
        $$"""
        { "rules": [
          {{Rule("grades", """
            { "kind": "grades", "vi": "xếp loại", "en": "graded", "grades": [
              { "id": "excellent", "vi": "Hoàn thành xuất sắc nhiệm vụ", "en": "Excellent", "shortVi": "Xuất sắc", "shortEn": "Excellent", "accumulates": "always" },
              { "id": "good", "vi": "Hoàn thành tốt nhiệm vụ", "en": "Good", "shortVi": "Tốt", "shortEn": "Good", "accumulates": "always" },
              { "id": "completed", "vi": "Hoàn thành nhiệm vụ", "en": "Completed", "shortVi": "Hoàn thành", "shortEn": "Completed", "accumulates": "always" } ] }
            """)}},
          {{Rule("bands", """{ "kind": "bands", "bands": [ { "id": "excellent", "vi": "Xuất sắc", "en": "Excellent", "from": 90 }, { "id": "good", "vi": "Tốt", "en": "Good", "from": 70 }, { "id": "completed", "vi": "Hoàn thành", "en": "Completed", "from": 0 } ] }""")}},
          {{Rule("criteria", """{ "kind": "criteria", "groups": [ { "id": "all", "vi": "Kết quả", "en": "Results" } ], "criteria": [ { "id": "work", "group": "all", "vi": "Nhiệm vụ", "en": "Tasks", "max": 100, "step": 0.5, "by": "points" } ] }""")}},
          {{Rule("gates", """{ "kind": "gates", "gates": [ { "id": "tasks", "blocks": [ "excellent" ], "unless": { "field": "review.tasks", "op": "is", "value": "all" }, "vi": "còn nhiệm vụ chậm hạn", "en": "a task is late" } ] }""")}},
          {{Rule("half", """{ "kind": "threshold", "threshold": { "comparator": "more-than", "part": 1, "whole": 2 }, "base": "vote.base.cell" }""")}},
          {{Rule("quota", """{ "kind": "cap", "part": 1, "whole": 5 }""")}}
        ] }
        """;

    private const string Secretary = """[ { "role": "cell-secretary", "of": "cell" } ]""";
    private const string Body = """
        "body": { "kind": "cell-meeting", "of": "cell" }, "grades": "small.grades", "gates": "review.points", "threshold": "small.half", "quorum": "quorum.cell"
        """;
    private const string Head =
        """[ "meetingDate", "chair", "minutesTaker", "standIn", "present", "issued", "collected", "tellers", "secondPerson" ]""";

    public static string Procedure =>
        $$"""
            { "id": "small-rating-1", "definitionId": "small-rating", "name": "Xếp loại thử", "version": 1, "isLatest": true, "isPublished": true,
              "customProperties": { "procedure": { "en": { "name": "Small rating" }, "prefix": "XT", "subject": "applicant", "class": "B", "start": { "who": {{Secretary}} } } },
              "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
                { "id": "start", "type": "Elsa.Start" },
                { "id": "review", "type": "Procedures.Task", "metadata": { "displayText": "Hồ sơ tự nhận" }, "en": { "displayText": "Self-reviews" }, "who": {{Secretary}},
                  "fields": [
                    { "id": "tasks", "type": "choice", "vi": "Nhiệm vụ", "en": "Tasks", "required": true, "options": [ { "id": "all", "vi": "Xong đúng hạn", "en": "In time" }, { "id": "late", "vi": "Có việc chậm", "en": "Some late" } ] },
                    { "id": "points", "type": "scores", "vi": "Tổng điểm", "en": "Points", "required": true, "criteria": "small.criteria", "by": "total", "column": "self", "bands": "small.bands", "gates": "small.gates", "grade": "grade" },
                    { "id": "grade", "type": "choice", "vi": "Tự nhận", "en": "Own grade", "required": true, "optionsFrom": "rule:small.grades" } ],
                  "together": { "sheet": "small-papers", "name": { "vi": "Hồ sơ", "en": "Papers" }, "columns": [ "tasks", "points", "grade" ], "order": "subject.name",
                    "same": [ { "vi": "Tất cả xong đúng hạn", "en": "All in time", "set": { "tasks": { "value": "all" } } } ] },
                  "outcomes": [ { "id": "sent", "vi": "Nộp", "en": "Sent" } ] },
                { "id": "cell-vote", "type": "Procedures.GradedVote", "metadata": { "displayText": "Bỏ phiếu xếp loại" }, "en": { "displayText": "Ballot" }, "who": {{Secretary}}, {{Body}}, "proposed": "review.grade",
                  "together": { "sheet": "small-sitting", "name": { "vi": "Hội nghị", "en": "Meeting" }, "header": {{Head}}, "order": "subject.name" } },
                { "id": "decide", "type": "Procedures.GradedVote", "metadata": { "displayText": "Quyết định danh sách" }, "en": { "displayText": "Decide the list" }, "who": {{Secretary}}, {{Body}}, "proposed": "cell-vote.grade",
                  "quota": { "rule": "small.quota", "grade": "excellent", "group": { "value": "thôn" }, "points": "review.points", "votes": "cell-vote" },
                  "together": { "sheet": "small-list", "list": true, "header": {{Head}}, "order": "subject.name",
                    "marks": [ { "id": "differs", "vi": "Khác tự nhận", "en": "Differs from their own", "when": { "field": "cell-vote.grade", "op": "is-not", "value": { "field": "review.grade" } } } ] } },
                { "id": "end", "type": "Elsa.Finish", "metadata": { "displayText": "Đã xếp loại" }, "en": { "displayText": "Graded" } } ],
              "connections": [
                { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "review", "port": "In" } },
                { "source": { "activity": "review", "port": "sent" }, "target": { "activity": "cell-vote", "port": "In" } },
                { "source": { "activity": "cell-vote", "port": "decided" }, "target": { "activity": "decide", "port": "In" } },
                { "source": { "activity": "decide", "port": "decided" }, "target": { "activity": "end", "port": "In" } } ] } }
            """;
}
