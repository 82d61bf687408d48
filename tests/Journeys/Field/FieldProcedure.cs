namespace Procedures.Journeys.Field;

/// <summary>One step with a text, a private field, a file and a paper of the dossier. The next step keeps the case open.</summary>
internal static class FieldProcedure
{
    public const string Ordinary = "field-visit";
    public const string WithPrivateField = "field-private";
    public const string Restricted = "field-restricted";

    public static string JsonOf(string id)
    {
        var prefix = "TD" + char.ToUpperInvariant(id["field-".Length]);
        var isPrivate = id == WithPrivateField ? "true" : "false";
        var secrecy =
            id == Restricted ? """ "class": "C", "neutral": { "vi": "Bước nội bộ", "en": "Internal step" },""" : "";
        return $$"""
            { "id": "{{id}}-1", "definitionId": "{{id}}", "name": "Thăm thôn {{prefix}}", "version": 1, "isLatest": true, "isPublished": true,
              "customProperties": { "procedure": {
                "en": { "name": "Village visit {{prefix}}" }, "prefix": "{{prefix}}", "subject": "applicant", "class": "B",
                "start": { "who": [{ "role": "cell-secretary", "of": "cell" }] },
                "dossier": [{ "code": "DON", "vi": "Đơn", "en": "Application" }] } },
              "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
                { "id": "start", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu" } },
                { "id": "visit", "type": "Procedures.Task", "version": 1, {{secrecy}}
                  "metadata": { "displayText": "Ghi buổi thăm" }, "en": { "displayText": "Record the visit" },
                  "who": [{ "role": "cell-secretary", "of": "cell" }], "dossier": [{ "code": "DON" }],
                  "fields": [
                    { "id": "note", "type": "text", "vi": "Ghi chú", "en": "Note", "required": true },
                    { "id": "card", "type": "text", "vi": "Số thẻ", "en": "Card", "private": {{isPrivate}}, "required": {{isPrivate}} },
                    { "id": "photo", "type": "file", "vi": "Ảnh", "en": "Photo" }],
                  "outcomes": [{ "id": "done", "vi": "Xong", "en": "Done" }] },
                { "id": "read", "type": "Procedures.Task", "version": 1,
                  "metadata": { "displayText": "Xem lại" }, "en": { "displayText": "Read it" },
                  "who": [{ "role": "cell-secretary", "of": "cell" }], "outcomes": [{ "id": "done", "vi": "Xong", "en": "Done" }] },
                { "id": "end", "type": "Elsa.Finish", "version": 1, "result": "done",
                  "metadata": { "displayText": "Xong" }, "en": { "displayText": "Done" } }],
              "connections": [
                { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "visit", "port": "In" } },
                { "source": { "activity": "visit", "port": "done" }, "target": { "activity": "read", "port": "In" } },
                { "source": { "activity": "read", "port": "done" }, "target": { "activity": "end", "port": "In" } }] } }
            """;
    }
}
