using Procedures.Api.OfficeFiles.Imports;
using Procedures.Steps;
using Field = Procedures.Steps.Field;

namespace Procedures.Api.Application.Register.Records.Earlier;

/// <summary>Converts the values in an office's old lists to the values that a form expects.</summary>
internal static class EarlierValues
{
    /// <summary>"30 năm" becomes "30", and the name of an option becomes its id. Other text stays as it is.</summary>
    public static string AsFormValue(Field field, string text) =>
        field.Type switch
        {
            FieldType.Number => text.Replace("năm", "", StringComparison.OrdinalIgnoreCase).Trim(),
            FieldType.Choice => field.Options.FirstOrDefault(option => MatchesOption(text, option))?.Id ?? text,
            _ => text,
        };

    /// <summary>Lists also write a grade without "nhiệm vụ", or by its initials: "HTTNV".</summary>
    private static bool MatchesOption(string text, FieldOption option)
    {
        var label = CellText.Key(option.Label.Vi);
        string[] forms = [label, label.Replace(" nhiem vu", "", StringComparison.Ordinal)];
        var initials = forms.Select(form => string.Concat(form.Split(' ').SelectMany(word => word.Take(1))));
        string?[] names = [option.Id, option.Label.En, option.Short?.Vi, .. forms, .. initials];
        return names.OfType<string>().Select(CellText.Key).Contains(CellText.Key(text));
    }
}
