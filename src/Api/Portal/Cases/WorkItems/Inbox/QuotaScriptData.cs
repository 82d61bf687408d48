using Procedures.Api.Application.Cases.WorkItems;

namespace Procedures.Api.Portal.Cases.WorkItems.Inbox;

/// <summary>The data that the page's script needs to check a sheet against its quota while votes are typed.</summary>
internal static class QuotaScriptData
{
    public static string Serialize(SheetQuota quota, Language language)
    {
        var rule = quota.Drawn;
        var best = quota.Grade.Label.LowerFirst();
        var lower = quota.Lower.Label;
        return JsonSerializer.Serialize(
            new
            {
                rule.Cap.Part,
                rule.Cap.Whole,
                rule.Cap.AtLeast,
                rule.Cap.Of,
                rule.Cap.JoinBelow,
                rule.Grade,
                rule.Groups,
                quota.Field,
                grades = quota.Grades.Select(grade => grade.Id),
                decided = quota.Others.Select(row => new
                {
                    row.Group,
                    Grade = row.TakesNoPlace && row.Grade == rule.Grade ? quota.Lower.Id : row.Grade,
                }),
                and = language.Say(" và ", " and "),
                words = language.Say(
                    $"Nhóm {{name}}: {{count}}/{{allowed}} chỉ tiêu {best} ({{base}} đồng chí từ {lower} trở lên)",
                    $"Group {{name}}: {{count}} rated {best}, quota {{allowed}} ({{base}} rated {lower.LowerFirst()} or better)"
                ),
            },
            JsonSerializerOptions.Web
        );
    }
}
