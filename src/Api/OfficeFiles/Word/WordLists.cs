using DocumentFormat.OpenXml.Packaging;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Word;

/// <summary>Lists of a paper; each counts from 1.</summary>
internal sealed class WordLists
{
    private const string Bullet = "–";

    private readonly List<bool> numbered = [];

    /// <returns>the id by which the items refer to the list</returns>
    public int Begin(bool isNumbered)
    {
        numbered.Add(isNumbered);
        return numbered.Count;
    }

    /// <summary>What Word prints before an item.</summary>
    public string MarkOf(int list, int item) => numbered[list - 1] ? $"{item}." : Bullet;

    public void WriteTo(MainDocumentPart document)
    {
        if (numbered.Count == 0)
            return;
        document.AddNewPart<NumberingDefinitionsPart>("lists").Numbering = new W.Numbering([
            Marks(0, W.NumberFormatValues.Bullet, Bullet),
            Marks(1, W.NumberFormatValues.Decimal, "%1."),
            .. numbered.Select(
                (isNumbered, at) =>
                    new W.NumberingInstance(
                        new W.AbstractNumId { Val = isNumbered ? 1 : 0 },
                        new W.LevelOverride(new W.StartOverrideNumberingValue { Val = 1 }) { LevelIndex = 0 }
                    )
                    {
                        NumberID = at + 1,
                    }
            ),
        ]);
    }

    private static W.AbstractNum Marks(int id, W.NumberFormatValues format, string mark) =>
        new(
            new W.MultiLevelType { Val = W.MultiLevelValues.SingleLevel },
            new W.Level(
                new W.StartNumberingValue { Val = 1 },
                new W.NumberingFormat { Val = format },
                new W.LevelText { Val = mark },
                new W.LevelJustification { Val = W.LevelJustificationValues.Left }
            )
            {
                LevelIndex = 0,
            }
        )
        {
            AbstractNumberId = id,
        };
}
