using Microsoft.AspNetCore.Components;
using Procedures.Api.Application.Papers.Books;
using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Shared.Forms;
using Procedures.Running;

namespace Procedures.Api.Portal.Papers.Books;

/// <summary>A page about one book of a register, which its address names.</summary>
public abstract class PaperPageBase : PortalPage
{
    [Inject]
    internal PaperRegisterQueries Papers { get; set; } = default!;

    [Inject]
    internal PaperCommands Commands { get; set; } = default!;

    [SupplyParameterFromQuery]
    public int? Organisation { get; set; }

    [SupplyParameterFromQuery]
    public string? Series { get; set; }

    [SupplyParameterFromQuery]
    public int? Book { get; set; }

    private protected PaperQuery Query => new(Organisation, Series, Book);

    /// <summary>Null if the book is not found or the viewer has no access.</summary>
    private protected PaperBookPage? ShownBook { get; set; }

    private protected (string, string?)[] BookQuery =>
        [
            ("organisation", ShownBook!.Issuer.Id.ToString(CultureInfo.InvariantCulture)),
            ("series", ShownBook.Book.Series),
            ("book", ShownBook.Book.Begins.ToString(CultureInfo.InvariantCulture)),
        ];

    private protected PaperPlace Location =>
        new(new OrganisationId(ShownBook!.Issuer.Id), ShownBook.Book.Series, ShownBook.Book.Begins);

    private protected string BookAddress => Addresses.WithQuery("/papers", BookQuery);

    private protected (string, string)[] Trail =>
        [("/papers", T("Sổ văn bản đi", "Paper register")), (BookAddress, ShownBook!.Book.Name)];

    private protected string? PostedValue(string name) => Posted.ContainsKey(name) ? Posted[name].ToString() : null;

    protected override async Task LoadAsync()
    {
        ShownBook = await Papers.PageAsync(Viewer, Query, null, 1, Language);
        if (ShownBook is null)
            ShowNotFound();
    }

    /// <summary>Redirects to the book, or shows the form again with its errors.</summary>
    /// <param name="series">the series whose open book was written to; null: the series of the page</param>
    private protected void Respond(Result<PaperActAnswer> result, string? series = null)
    {
        if (result.Refusal is { } refusal)
            Refuse(FormErrors.From(refusal, Language));
        else
            Go(
                Addresses.WithQuery(
                    "/papers",
                    [.. series is null ? BookQuery : [BookQuery[0], ("series", series)], ("done", "true")]
                )
            );
    }
}
