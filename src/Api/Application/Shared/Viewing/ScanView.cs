namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>A photo or scan on the line of a paper. <c>Id</c> names the file: GET /api/files/{id}.</summary>
/// <param name="On">null if the scan was attached when the line was ticked</param>
public sealed record ScanView(string Id, DateOnly? On = null, string? By = null);
