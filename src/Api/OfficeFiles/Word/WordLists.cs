using DocumentFormat.OpenXml.Packaging;
using W = DocumentFormat.OpenXml.Wordprocessing;

namespace Procedures.Api.OfficeFiles.Word;

/// <summary>Lists of a paper; each counts from 1.</summary>
internal sealed class WordLists
{
    private const string Bullet = "–";

    private readonly List<bool> counted = [];

    /// <returns>the id by which the items refer to the list</returns>
    public int Begin(bool isCounted)
    {
        counted.Add(isCounted);
        return counted.Count;
    }

    /// <summary>What Word prints before an item.</summary>
    public string MarkOf(int list, int item) => counted[list - 1] ? $"{item}." : Bullet;

    public void WriteTo(MainDocumentPart document)
    {
        if (counted.Count == 0)
            return;
        document.AddNewPart<NumberingDefinitionsPart>("lists").Numbering = new W.Numbering([
            Marks(0, W.NumberFormatValues.Bullet, Bullet),
            Marks(1, W.NumberFormatValues.Decimal, "%1."),
            .. counted.Select(
                (isCounted, at) =>
                    new W.NumberingInstance(
                        new W.AbstractNumId { Val = isCounted ? 1 : 0 },
                        new W.LevelOverride(new W.StartOverrideNumberingValue { Val = 1 }) { LevelIndex = 0 }
                    )
                    {
                        NumberID = at + 1,
                    }
            ),
        ]);
    }

    private static W.AbstractNum Marks(int id, W.NumberFormatValues how, string mark) =>
        new(
            new W.MultiLevelType { Val = W.MultiLevelValues.SingleLevel },
            new W.Level(
                new W.StartNumberingValue { Val = 1 },
                new W.NumberingFormat { Val = how },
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
