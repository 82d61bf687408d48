using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>Reads one organisation from a row. Its place in the tree is found after all rows are read.</summary>
internal static class OrganisationRowReader
{
    /// <returns>the line, without a code if the row has none, and with the parent as the file names it</returns>
    public static OrganisationLine Read(SheetPlan plan, TableFileRow row, DateOnly today, Findings findings)
    {
        var faults = ImmutableArray.CreateBuilder<LineFault>();
        var fonts = RowFont.Find(row, plan);
        var font = fonts is [var only] ? only : plan.Encoding;
        Cell CellOf(ImportField field) => plan.Header[field] is >= 0 and var column ? row[column] : default;
        string? Text(ImportField field) =>
            CellOf(field).Kind is CellKind.Empty or CellKind.Error ? null
            : plan.Text(CellOf(field), font) is { Length: > 0 } text ? text
            : null;
        void AddFault(string code, string field, string vi, string en) =>
            faults.Add(new LineFault(code, field, new Text(vi, en)));
        T? Parse<T>(ImportField field, string id, Func<string, T?> read)
            where T : class
        {
            if (Text(field) is not { } text)
                return null;
            var value = read(text);
            if (value is null)
                AddFault("not-understood", id, $"Không hiểu “{text}”.", $"“{text}” was not recognised.");
            return value;
        }

        var written = Text(ImportField.Name) ?? "";
        var name = OrganisationWords.FromCapitals(written, font);
        if (font != FontEncoding.Unicode)
            findings.AddOldFont(font, name);
        if (fonts.Length != 1)
            AddFault(
                "unclear-font",
                "name",
                "Không rõ phông chữ. Đề nghị gõ lại tên.",
                "The font is unclear. Type the name again."
            );
        if (name.Length == 0)
            AddFault("no-name", "name", "Thiếu tên tổ chức đảng.", "The name is missing.");
        var code = Text(ImportField.Code) is { } typedCode
            ? OrganisationNames.NormaliseCode(typedCode, CellOf(ImportField.Code).Kind == CellKind.Number)
            : null;
        if (code is null && Text(ImportField.Code) is { } invalidCode)
            AddFault(
                "no-such-code",
                "code",
                $"“{invalidCode}” không phải là mã tổ chức đảng.",
                $"“{invalidCode}” is not a valid organisation code."
            );
        DateOnly? founded = null;
        if (Text(ImportField.Founded) is { } day)
        {
            founded = (
                CellOf(ImportField.Founded).Kind == CellKind.Day
                    ? DateParser.ParseNumber(CellOf(ImportField.Founded).Number)
                : DateParser.Parse(day, today) is [var parsed] ? parsed
                : null
            )?.First;
            if (founded is null)
                AddFault("no-such-day", "founded", $"{day} không phải là ngày.", $"{day} is not a valid date.");
        }
        var flags = Parse(ImportField.Flags, "flags", OrganisationWords.ParseFlags);
        return new OrganisationLine(
            new LinePlace(plan.Name, row.Number),
            code ?? "",
            false,
            name,
            Text(ImportField.Parent)
        )
        {
            NameEn = Text(ImportField.NameEn),
            Type = Parse(ImportField.Type, "type", OrganisationWords.ParseType),
            Kind = Text(ImportField.Kind),
            Area = Parse(ImportField.Area, "area", OrganisationWords.ParseArea),
            Flags = flags is null ? null : [.. flags],
            Founded = founded,
            Faults = faults.ToImmutable(),
            Skipped = Examples.IsOrganisation(name) ? "example" : null,
            Members = TypedNumber.ReadCount(Text(ImportField.Members)),
        };
    }
}
