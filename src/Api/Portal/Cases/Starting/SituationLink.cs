using Procedures.Api.Application.Cases.Choosing;
using Procedures.Api.Application.Cases.Starting;
using Procedures.Api.Application.Shared;
using Procedures.Api.Portal.Shared.Icons;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Portal.Cases.Starting;

/// <summary>A situation with the page that deals with it.</summary>
/// <param name="About">the kind of subject that is chosen for it</param>
public sealed record SituationLink(Situation Situation, string About, string Address, Hindrance? Existing = null)
{
    public string Icon => Situation.Icon is { } icon && IconFiles.Has(icon) ? icon : "file-text";

    /// <summary>Lists the offers' situations together with the other links, the most frequent first.</summary>
    public static IReadOnlyList<SituationLink> List(
        IEnumerable<StartOffer> offers,
        GivenSubject given,
        params IEnumerable<SituationLink> others
    )
    {
        var offered =
            from offer in offers
            orderby Topic.All.IndexOf(offer.Procedure.Topic), offer.Procedure.Id
            from situation in offer.Situations
            let about = situation.NamesMember ? Subject.Member : offer.Procedure.SubjectKind
            select new SituationLink(situation, about, AddressOf(offer, given, situation), offer.Existing);
        return [.. offered.Concat(others).OrderBy(link => link.Situation.Order ?? int.MaxValue)];
    }

    public static string AddressOf(StartOffer offer, GivenSubject given, Situation? situation = null) =>
        offer.Existing?.Address
        ?? Addresses.WithQuery(
            $"/cases/start/{Uri.EscapeDataString(offer.Procedure.Id)}",
            ("situation", situation?.Id),
            ("member", $"{given.Member}"),
            ("organisation", $"{given.Organisation}")
        );
}
