using System.Text;
using Procedures.Api.OfficeFiles.Csv;
using Procedures.Api.OfficeFiles.Secrecy;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>
/// Asks how a text file that is not Unicode is to be read. Each choice shows some of its names, decoded with one
/// encoding.
/// </summary>
public static class EncodingQuestion
{
    public const string Id = "encoding";

    private const int ShownNames = 3;
    private const int MaxNameLength = 60;

    public static bool IsChoice(string answer) => TextReading.Find(answer) is not null;

    internal static ReadQuestion Create(string path, ListKind kind)
    {
        TableFile[] files = [.. TextReading.Legacy.Select(reading => FileKinds.Open(path, "", reading))];
        var header = files.Select(file => FindNameColumnHeader(file, kind)).FirstOrDefault(place => place is not null);
        var titles = files.SelectMany(file =>
            file.Rows(0).Take(Headers.SearchedRows).TakeWhile(row => row.Number != header?.Row).SelectMany(Texts)
        );
        if (SecrecyMarks.AreInTitles(titles))
            throw new UnreadableException(SecrecyMarks.Refusal);
        return new(
            Id,
            new("Cách đọc nào cho tên đúng?", "Which reading shows the names correctly?"),
            [.. TextReading.Legacy.Zip(files, ChoiceOf)]
        );

        ReadChoice ChoiceOf(TextReading reading, TableFile file)
        {
            var names = file.Rows(0)
                .Where(row => row.Number > header?.Row)
                .Select(row => CellText.Clean(row[header!.Value.Column].Text));
            var examples = names
                .Concat(file.Rows(0).SelectMany(Texts))
                .Where(text => !Ascii.IsValid(text))
                .Distinct()
                .Take(ShownNames)
                .Select(text => Spelling.Truncate(text, MaxNameLength));
            var label = string.Join(", ", examples);
            return new(reading.Id, new(label, label));
        }
    }

    private static (int Row, int Column)? FindNameColumnHeader(TableFile file, ListKind kind)
    {
        foreach (var row in file.Rows(0).Take(Headers.SearchedRows))
        foreach (var (column, title) in Texts(row).Index())
            if (ColumnTitles.Match(title, kind).Field is ImportField.Name or ImportField.FamilyName)
                return (row.Number, column);
        return null;
    }

    private static IEnumerable<string> Texts(TableFileRow row) =>
        Enumerable.Range(0, row.Width).Select(column => CellText.Clean(row[column].Text));
}
