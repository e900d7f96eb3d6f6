// The English texts that say why the user's role does not allow something.

export const limits = {
  limits: {
    title: 'Not available',
    ok: 'OK',
    read: 'Your API key does not have the permission “View links”. Ask an admin for a key that has it.',
    create: 'This requires the Member role, or an API key with the permission “Create links”. Ask an admin for access.',
    write: 'This requires the Member role, or an API key with the permission “Edit links”. Ask an admin for access.',
    admin: 'This requires the Admin role, or an API key with the permission “Admin”. Ask an admin for access.',
    notOwner: 'Members can change only their own and their groups’ links. Ask the owner, an editor or an admin.',
    handOver: 'Only editors and admins can hand over all links of an owner. Ask one of them.',
    tags: 'All users share the tags, so only editors and admins with access to all links can rename or delete them.',
    utmTemplates:
      'All users share the UTM templates, so only editors and admins with access to all links can change them.',
    export: 'An API key that is restricted to domains or tags cannot export all links. Select links to export them.',
  },
};
