using Microsoft.AspNetCore.Components;
using Procedures.Api.Application.Register.Seats;
using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Api.Portal.Shared.Lists;

namespace Procedures.Api.Portal.Register.Seats;

/// <summary>A form that saves seats with the days typed into "from" and "to".</summary>
public abstract class SeatPageBase : PortalPage
{
    private static readonly string[] DateFields = ["from", "to"];

    [Inject]
    internal SeatCommands Commands { get; set; } = default!;

    private protected DateOnly? TypedFrom => PostedForm.ParseDate(PostedText("from"));

    private protected DateOnly? TypedTo => PostedForm.ParseDate(PostedText("to"));

    /// <summary>Returns what was typed into a date field, or its initial date if nothing was posted.</summary>
    private protected string? DateValueOf(string name, DateOnly? initial) =>
        Posted.Count > 0 ? PostedText(name) : Date(initial);

    private protected async Task SaveAsync(SeatChange change, string nextPage)
    {
        if (Array.Find(DateFields, IsInvalidDate) is { } invalidField)
            Refuse(
                FormErrors.ForField(
                    invalidField,
                    T("Đề nghị nhập ngày, ví dụ 05/02/2026.", "Enter a date, such as 05/02/2026.")
                )
            );
        else if (await Commands.SaveAsync(Viewer, change) is { } refusal)
            Refuse(FormErrors.From(refusal, Language));
        else
            Go(Addresses.WithQuery(nextPage, ("task", BackToTask.ReadTaskKey(Http)), ("done", "saved")));
    }

    private bool IsInvalidDate(string name) => PostedText(name) is { } typed && PostedForm.ParseDate(typed) is null;
}
