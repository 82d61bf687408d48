using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Imports;

namespace Procedures.Api.Application.Imports;

internal static class ImportHeads
{
    /// <summary>What is stored of a file's head.</summary>
    public static ImportHead Of(ReadHead head) =>
        new(
            head.Refusal is { } refusal ? new(refusal.Code, refusal.Sentence) : null,
            head.Sheets,
            head.Notes,
            head.Questions,
            [],
            head.Unused,
            head.Skipped,
            head.FirstRows
        );
}
