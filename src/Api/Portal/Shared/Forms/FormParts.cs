using Procedures.Api.Application.WorkItems;

namespace Procedures.Api.Portal.Shared.Forms;

/// <summary>Cuts a long form into parts of about one screen of a phone. Sizes are counted in inputs.</summary>
internal static class FormParts
{
    private const int LongestWholeForm = 10;
    private const int LongestPart = 5;

    public static IReadOnlyList<IReadOnlyList<FieldView>> Of(IReadOnlyList<FieldView> fields)
    {
        if (fields.Sum(SizeOf) <= LongestWholeForm)
            return [fields];
        List<List<FieldView>> parts = [];
        foreach (var field in fields)
        {
            if (parts is [] || parts[^1].Sum(SizeOf) + SizeOf(field) > LongestPart)
                parts.Add([]);
            parts[^1].Add(field);
        }
        return parts;
    }

    /// <summary>A repeat counts with one row, so that adding a row moves no field to another part.</summary>
    private static int SizeOf(FieldView field) => field.Fields?.Count ?? 1;
}
