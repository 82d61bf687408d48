namespace Procedures.Journeys.Portal;

/// <summary>
/// A procedure that takes in a scan. Its next step fails on purpose, with a change that the register rejects.
/// </summary>
internal static class ScanProcedure
{
    private const string Json = """
        { "id": "scan-1", "definitionId": "scan", "name": "Nhận bản quét", "version": 1, "isLatest": true, "isPublished": true, "variables": [], "inputs": [], "outputs": [], "outcomes": [], "options": {},
          "customProperties": { "procedure": { "en": { "name": "Take in a scan" }, "prefix": "BQ", "subject": "applicant", "class": "B", "start": { "who": [ { "role": "cell-secretary", "of": "cell" } ], "daily": null },
            "terms": {}, "dossier": [], "spans": [], "interrupts": [] } },
          "root": { "id": "root", "type": "Elsa.Flowchart", "version": 1, "activities": [
            { "id": "start", "type": "Elsa.Start", "version": 1, "metadata": { "displayText": "Bắt đầu" }, "en": { "displayText": "Start" } },
            { "id": "intake", "type": "Procedures.Intake", "version": 1, "metadata": { "displayText": "Nhận bản quét" }, "en": { "displayText": "Take in a scan" }, "who": [ { "role": "cell-secretary", "of": "cell" } ],
              "fields": [ { "id": "scan", "type": "file", "vi": "Bản quét", "en": "Scan", "required": true }, { "id": "note", "type": "text", "vi": "Ghi chú", "en": "Note" } ], "outcomes": [ { "id": "accept", "vi": "Tiếp nhận", "en": "Accept" } ] },
            { "id": "register", "type": "Procedures.RegisterChange", "version": 1, "metadata": { "displayText": "Ghi danh sách" }, "en": { "displayText": "Write the register" }, "effects": [ { "kind": "membership-ended", "state": { "value": "left" }, "from": "today" } ] },
            { "id": "read", "type": "Procedures.Task", "version": 1, "metadata": { "displayText": "Xem bản quét" }, "en": { "displayText": "Read the scan" }, "who": [ { "role": "cell-secretary", "of": "cell" } ], "outcomes": [ { "id": "done", "vi": "Xong", "en": "Done" } ] },
            { "id": "taken", "type": "Elsa.Finish", "version": 1, "metadata": { "displayText": "Đã nhận" }, "en": { "displayText": "Taken in" }, "result": "taken" } ],
          "connections": [
            { "source": { "activity": "start", "port": "Done" }, "target": { "activity": "intake", "port": "In" } },
            { "source": { "activity": "intake", "port": "accept" }, "target": { "activity": "register", "port": "In" } },
            { "source": { "activity": "register", "port": "Done" }, "target": { "activity": "read", "port": "In" } },
            { "source": { "activity": "read", "port": "done" }, "target": { "activity": "taken", "port": "In" } } ] } }
        """;

    /// <summary>Starts a demo in which this procedure is published.</summary>
    public static Task<AppHost> StartAsync() => DemoApp.StartWithAsync(Json);
}
