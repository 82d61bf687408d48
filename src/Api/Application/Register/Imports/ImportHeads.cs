using Procedures.Api.OfficeFiles.Imports;
using Procedures.Api.Storage.Register.Imports;

namespace Procedures.Api.Application.Register.Imports;

internal static class ImportHeads
{
    /// <summary>Converts the reader's summary of a file (sheets, notes and questions) to its stored form.</summary>
    public static ImportHead Convert(ReadHead head) =>
        new(
            head.Refusal is { } refusal ? new(refusal.Code, refusal.Sentence) : null,
            head.Sheets,
            head.Notes,
            head.Questions,
            [],
            head.Unused,
            head.Skipped,
            head.FirstRows
        )
        {
            Columns = head.Columns,
            NewCells = head.NewCells,
        };
}
