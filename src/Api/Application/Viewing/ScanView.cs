using System.Collections.Immutable;
using Procedures.Running;

namespace Procedures.Api.Application.Viewing;

/// <summary>A photo or scan on the line of a paper. <c>Id</c> names the file: GET /api/files/{id}.</summary>
/// <param name="On">null: it came with the tick of the line</param>
public sealed record ScanView(string Id, DateOnly? On = null, string? By = null);
