using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Shared.Forms;

namespace Procedures.Api.Portal.Shared.Lists;

/// <summary>The filter by unit and days, as query parameters. <see cref="UnitAndDaysFields"/> shows it.</summary>
internal static class UnitAndDays
{
    public const string Unit = "organisation";
    public const string First = "since";
    public const string Last = "until";

    /// <summary>The name of the button that opens the unit chooser.</summary>
    public const string Choose = "choose-unit";

    public static bool IsSet(HttpContext http) => http.Request.Query.Keys.Any(name => name is Unit or First or Last);

    public static DateOnly? DayOf(HttpContext http, string name) =>
        PostedForm.ParseDate(http.Request.Query[name].ToString());

    public static bool HasError(HttpContext http) => HasErrorAt(http, First) || HasErrorAt(http, Last);

    public static bool HasErrorAt(HttpContext http, string name) =>
        http.Request.Query.ContainsKey(name) && DayOf(http, name) is null;

    /// <summary>
    /// Returns the address to go to after the filter is posted: the list, or first the unit chooser. The chooser keeps
    /// all that was typed.
    /// </summary>
    public static string AddressAfter(IFormCollection form, string list, params (string Name, string? Value)[] others)
    {
        var isChoosing = form.ContainsKey(Choose);
        var address = Addresses.WithQuery(
            list,
            [.. others, (Unit, isChoosing ? null : form[Unit].ToString()), DayParameter(First), DayParameter(Last)]
        );
        return isChoosing ? Addresses.WithQuery("/organisations/choose", ("back", address)) : address;

        // a name typed into the wrong box must not reach the address
        (string, string?) DayParameter(string name) =>
            (
                name,
                string.Concat(
                    form[name]
                        .ToString()
                        .Trim()
                        .Take(20)
                        .Select(character => char.IsLetter(character) ? '?' : character)
                )
            );
    }
}
