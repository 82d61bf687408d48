namespace Procedures.Api.Storage.History;

/// <summary>Lets open work follow the people after a step has changed posts or the tree.</summary>
public interface IWorkRouter
{
    Task SoonAsync();
}
